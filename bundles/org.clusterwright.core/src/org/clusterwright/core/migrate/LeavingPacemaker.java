package org.clusterwright.core.migrate;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveService;

/** From a Pacemaker stack. */
final class LeavingPacemaker implements Departure {
	@Override
	public String disable(EffectiveService service) {
		return "pcs resource disable " + ShellWords.quote(service.name().value()) + " --wait";
	}
}
