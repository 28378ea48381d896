package org.clusterwright.formats.san;

import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReservationSetup;

/** Finds out whether something resets a node that has lost its reservation key: our unit, or an agent's script. */
public final class WatchdogImport implements ImportableFormat {
	private static final String LISTED = "/sos_commands/watchdog/enabled_checks";
	private static final Pattern SCRIPT = Pattern.compile("fence_(scsi|mpath)_check(_hardreboot)?");

	@Override
	public String id() {
		return "fence-watchdog";
	}

	@Override
	public boolean wants(String path) {
		return path.equals(LISTED) || path.equals(ReservationFiles.UNIT) || path.matches("/etc/watchdog\\.d/" + SCRIPT);
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(ReservationFiles.UNIT),
				Probe.command(LISTED, "systemctl --quiet is-enabled watchdog && ls /etc/watchdog.d"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) && (!file.path().equals(LISTED) || SCRIPT.matcher(file.text()).find());
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return List.of();
	}

	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		EffectiveCluster cluster = draft.effective();
		if (!files.isEmpty() && !cluster.reservations().registrations().isEmpty()) {
			Parameters.set(Parameters.section(draft.design(), ReservationSetup.SECTION), ReservationSetup.WATCHDOG,
					"yes");
		}
	}
}
