package org.clusterwright.core.editing.migrate;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;

/**
 * The migration on the machines: copy the data out, rebuild on other disks, copy it back. The old disks are never written to, which is what makes every step
 * reversible.
 */
record MigrationSteps(EffectiveCluster before, EffectiveCluster after, Departure departure) {
	private static final String UNTOUCHED = "The old cluster has not been touched.";

	List<MigrationStep> all() {
		if (DebianUpgrade.leads(before.stack().name().toString(), after.stack().name().toString())) {
			return InPlaceSteps.ALL;
		}
		String system = after.stack().programs().system();
		boolean guests = !before.guests().all().isEmpty();
		boolean virtual = !before.nodes().isEmpty() && before.nodes().stream().allMatch(before.hypervisors()::isVirtual);
		String oldDisks = (virtual ? "Shut the new virtual machines down, give the old ones their names back" : "Power off, put the old disks back")
				+ ", and do a cold start as in the old runbook.";
		return List.of(
				new MigrationStep("Finish the design", "Keep a copy of the old design and its bundles. Apply the migration, work through the items above, and export new bundles.",
						List.of(), UNTOUCHED),
				new MigrationStep("Rehearse", (virtual ? "Check that your hypervisors support " + system + ". Build the new cluster on further virtual machines"
						: "Check that " + system + " supports your CPUs, disk controllers and NICs. Build the new cluster on spare machines") + " and restore a backup onto it. "
						+ "Use an isolated network: it has the same addresses and could fence your production nodes.", List.of(), UNTOUCHED),
				new MigrationStep("Stop the services", "The downtime starts here. " + whyNotRolling()
						+ " Dump any databases first.",
						before.services().all().stream().filter(s -> s.nodes().size() > 1 || s.isVm()).map(departure::disable).toList(), "Enable the services again."),
				new MigrationStep("Copy the data out", "Copy " + (guests ? "the guests' disks and " : "") + "the contents of every cluster file system to storage outside the cluster, "
						+ "along with each node's /etc. Storage that stopped with its service has to be activated by hand, on one node only. Verify the copies." + (guests ? " Run each command on a node that has the disk." : ""),
						copies(before, "dd bs=4M conv=fsync if=%1$s of=%2$s"), "Release what you activated, and enable the services again."),
				virtual ? new MigrationStep("Set the old machines aside", "Stop the whole cluster as in the old runbook. Keep the old virtual machines and their disks, "
						+ "but rename them, and turn off their automatic start. Create new ones with new disks, shared disks included. Check the names, IDs and "
						+ "MAC addresses of the new machines in the design, or fencing would hit the old ones.", List.of(), oldDisks)
				: new MigrationStep("Set the old disks aside", "Stop the whole cluster as in the old runbook. Label and remove each node's disks, and install new ones. "
						+ "On a SAN, unmap the old LUNs, present new ones, and update their WWIDs in the design.", List.of(), oldDisks),
				new MigrationStep("Build the new cluster", "Install " + system + " and follow the new runbook, including the fence tests, until the storage is ready. Do not "
						+ (guests ? "install the guests or " : "") + "start the services.", List.of(), oldDisks),
				new MigrationStep("Copy the data back", "Restore files and database dumps, and check their owners: user IDs may differ."
						+ (guests ? " Keep the new guest definitions, not the old ones. Each volume must be at least as large as its image." : ""), copies(after, "dd bs=4M conv=fsync if=%2$s of=%1$s"), oldDisks),
				new MigrationStep("Start and test", "Hand over to " + after.stack().programs().services() + " as in the runbook, and do the second round of the test plan.", List.of(), oldDisks),
				new MigrationStep("Go live", "Let the users back in. Keep the old disks until you have restored a backup of the new cluster successfully.", List.of(),
						"The old disks are now out of date. Copy out the new data before you go back to them."));
	}

	/** @param command a format that takes a guest's device and its image */
	private static List<String> copies(EffectiveCluster cluster, String command) {
		List<String> lines = new ArrayList<>();
		for (EffectiveGuest guest : cluster.guests().all()) {
			for (int i = 0; i < guest.hardDisks().size(); i++) {
				lines.add(command.formatted(ShellWords.quote(guest.hardDisks().get(i).device().value()), ShellWords.quote("/mnt/backup/" + guest.name().value() + "-" + (i + 1) + ".img")));
			}
		}
		return lines;
	}

	private String whyNotRolling() {
		return before.stack().name().family() != after.stack().name().family()
				? "There is no rolling upgrade: old and new nodes would fence each other."
				: "These steps rebuild the cluster, which keeps the old disks as a way back. "
						+ (Departure.hasVendorUpgrade(before.stack().name(), after.stack().name())
								? "Red Hat supports no rolling upgrade between major releases in general; ask it whether its procedure for 9 to 10 covers your cluster."
								: "Clusterwright upgrades in place only from Debian 12 to 13; for other pairs, ask your vendor.");
	}
}
