package org.clusterwright.status.readers;

import java.util.List;

/** Gives a time limit to the programs that ask a daemon, and that wait for good if it never answers. */
public final class QueryLimits {
	/** None of them waits for a resource or for a fencing. */
	public static final List<String> PROGRAMS = List.of("attrd_updater", "cibadmin", "crm_attribute", "crm_mon",
			"crm_node", "crmadmin", "corosync-cfgtool", "corosync-cmapctl", "corosync-qdevice-tool",
			"corosync-quorumtool", "clustat", "journalctl");
	/** Twice what cibadmin allows itself for one request. */
	public static final int SECONDS = 60;

	private QueryLimits() {
	}

	/**
	 * Lines to put before a script for sh, outside of any function. They define aliases, since no function's name may
	 * have a hyphen. With --foreground, which EL6 lacks, a program still ends with the script's process group.
	 */
	public static String prelude(int seconds) {
		return """
				limit='timeout %1$d'; ! timeout --foreground 9 true 2> /dev/null || limit='timeout --foreground %1$d'
				for program in %2$s; do
				  ! PATH=$PATH:/usr/sbin:/sbin command -v $program > /dev/null || alias $program="$limit $program"
				done
				""".formatted(seconds, String.join(" ", PROGRAMS));
	}
}
