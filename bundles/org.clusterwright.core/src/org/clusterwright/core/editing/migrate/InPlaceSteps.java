package org.clusterwright.core.editing.migrate;

import java.util.List;

/** The migration from Debian 12 to 13, which keeps the disks and the services. */
final class InPlaceSteps {
	private static final String UNTOUCHED = "The cluster has not been touched.";

	static final List<MigrationStep> ALL = List.of(
			new MigrationStep("Prepare", "Back up your data and each node's /etc, and read Debian's release notes. "
					+ "Apply any other change first, and install the updates of Debian 12.",
					List.of("clusterwright operate FILE update"), UNTOUCHED),
			new MigrationStep("Change the stack", "Change only the stack line. Keep PostgreSQL's paths: its old server "
					+ "stays installed, but its indexes may need REINDEX afterward. The plan lists what is in the way, "
					+ "such as LINBIT's repository. It refuses MariaDB, whose old server cannot stay: upgrade that by "
					+ "hand, as its manual says.", List.of("clusterwright plan FILE --upgrade"), UNTOUCHED),
			new MigrationStep("Upgrade one node at a time", "The services stop only to move. Apply also installs the "
					+ "wrapper for DRBD's fence handler and repairs dlm's fencing, where the cluster has those. To "
					+ "upgrade by hand instead, follow \"clusterwright runbook FILE --since OLD\", and then apply.",
					List.of("clusterwright apply FILE --upgrade"), "While a node with Debian 12 is the DC, you can "
							+ "reinstall the upgraded nodes with Debian 12. Once the last has left, there is none."));

	private InPlaceSteps() {
	}
}
