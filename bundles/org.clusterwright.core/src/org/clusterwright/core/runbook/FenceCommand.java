package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.Optional;

import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.text.CibValues;

/**
 * Asks Pacemaker for a fencing, and gives the devices as much time as they have in a failover. By itself, stonith_admin
 * gives them 120 s whatever the cluster says. So does "pcs stonith fence", which takes no timeout.
 */
public final class FenceCommand {
	/** Pacemaker's default for stonith-timeout. */
	private static final long DEFAULT_SECONDS = 60;

	private FenceCommand() {
	}

	/** Whatever stonith-action says, for a node that has to come back. */
	public static String reboot(ResourceGraph cib, String uname) {
		return command("--reboot", cib, uname);
	}

	/** Leaves the node off if stonith-action says so. */
	public static String asInFailover(ResourceGraph cib, String uname) {
		boolean staysOff = cib.property("stonith-action").filter(action -> action.value().endsWith("off")).isPresent();
		return command(staysOff ? "--fence" : "--reboot", cib, uname);
	}

	private static String command(String action, ResourceGraph cib, String uname) {
		Optional<Long> millis = cib.property("stonith-timeout").flatMap(timeout -> CibValues.millis(timeout.value()));
		long seconds = millis.map(time -> time / 1000).filter(time -> time > 0).orElse(DEFAULT_SECONDS);
		return "stonith_admin " + action + " " + quote(uname) + " --timeout " + seconds;
	}
}
