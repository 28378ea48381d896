package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** The units that a node starts at boot. */
final class SystemdUnits {
	private SystemdUnits() {
	}

	static BootServices of(EffectiveCluster cluster, Distribution distribution) {
		return new Rhcs3().bootServices(cluster);
	}
}
