package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.Headings.link;
import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.core.runbook.RunbookCluster.listed;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.FenceCommand;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.NodeSections;
import org.clusterwright.core.runbook.Overview;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;

/** The first chapter, for someone who has just been woken up: symptoms and what to do about them. */
record Troubleshooting(RunbookCluster site, DocumentBuilder out, Resources resources) {
	/** corosync refuses a number below the votes that are present. */
	private static final String EXPECT_PRESENT = "pcs quorum expected-votes $(corosync-quorumtool -s | awk '/^Total votes/ { print $3 }')";

	void write() {
		index();
		out.chapter("When something is wrong");
		look();
		if (several()) {
			silent();
			fencing();
		}
		if (site.hasDrbd()) {
			new DrbdRecovery(site, out, resources).write();
		}
		SharedDisks.trouble(site, out);
		coldStart();
		if (several()) {
			partly();
		}
		if (canLoseQuorum()) {
			quorum();
		}
		service();
		new LostRedundancy(site, out).write();
	}

	private boolean several() {
		return site.nodes().size() > 1;
	}

	private boolean canLoseQuorum() {
		return several() && !site.cluster().quorum().twoNode().value();
	}

	/** votequorum(5): two_node turns it on unless it is set. */
	static boolean waitsForAll(RunbookCluster site) {
		return site.cluster().failover().waitsForAll();
	}

	private void index() {
		List<List<String>> rows = new ArrayList<>();
		if (several()) {
			rows.add(List.of("A node does not answer, or has just been fenced", link(Headings.SILENT)));
			rows.add(List.of("Nothing fails over; a node stays `UNCLEAN`", link(Headings.FENCING)));
		}
		if (site.hasDrbd()) {
			rows.add(List.of("Disks hang; `drbdadm status` shows `suspended`", link(Headings.FROZEN)));
			rows.add(List.of("DRBD stays `Unpromoted`", link(DrbdRecovery.UNPROMOTED)));
			rows.add(List.of("Split brain: `drbdadm status` shows `StandAlone`", link(Headings.SPLIT)));
		}
		rows.addAll(SharedDisks.symptoms(site));
		rows.add(List.of("All power was lost, or everything is switched off", link(Headings.COLD_START)));
		if (several()) {
			rows.add(List.of("After an outage a node stays down and nothing starts", link(Headings.partly(site))));
		}
		if (canLoseQuorum()) {
			rows.add(List.of("`pcs status` says `partition WITHOUT quorum`", link(Headings.QUORUM)));
		}
		rows.add(List.of("A resource is `Stopped` or `FAILED`", link(Headings.SERVICE)));
		rows.add(List.of("A disk or a machine needs replacing", link(Replacement.DISK) + ", " + link(Replacement.NODE)));
		out.table(List.of("Symptom", "See"), rows);
		out.text("**Planned work:** " + link(Headings.PLANNED) + ". **Building by hand:** begin at " + link(Overview.TITLE) + " and work down.");
	}

	private void look() {
		out.section(LostRedundancy.LOOK);
		out.text("Look before you touch anything; a reboot at the wrong moment turns one failure into two." + (several() ? " On any node that answers:" : ""));
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("`pcs status`", "every node `Online`, no `Failed Resource Actions`", link(Headings.SERVICE)));
		if (several()) {
			rows.add(List.of("`corosync-quorumtool -s`", "`Nodes: " + site.nodes().size() + "`, `Quorate: Yes`",
					link(canLoseQuorum() ? Headings.QUORUM : Headings.partly(site))));
			rows.add(List.of("`corosync-cfgtool -s`", "every other node `connected` on every link", link(Headings.SILENT)));
			rows.add(List.of("`pcs stonith history`", "nothing pending or failed", link(Headings.FENCING)));
		}
		if (site.hasDrbd()) {
			rows.add(List.of("`drbdadm status`", "`disk:UpToDate` and `peer-disk:UpToDate`", link(Headings.FROZEN) + ", " + link(Headings.SPLIT)));
		}
		out.table(List.of("Command", "Healthy output", "Otherwise"), rows);
		out.run("Then the log:", "journalctl -u corosync -u pacemaker -n 50 --no-pager");
	}

	private void silent() {
		out.section(Headings.SILENT);
		out.text("The cluster starts fencing the node within " + Timings.seconds(Timings.of(site).untilFencing()) + ", and then takes over its resources. Check that this worked.");
		out.run("On another node:", "pcs status\npcs stonith history");
		out.items(List.of(
				"`OFFLINE`: **the worst is over.** Find out why the node died before you let it rejoin: check its console, "
						+ (isVirtual() ? "its hypervisor's log" : "its BMC's event log") + ", and `journalctl -b -1 -e`. Then "
						+ link(Headings.BACK) + ".",
				"`UNCLEAN` for more than a minute or two: **the cluster is stuck.** Go to " + link(Headings.FENCING) + ".",
				"`Online`: **the cluster still sees the node.** Either it is overloaded or only your connection to it is down. Use its console."));
		new NodeSections(site, out).consoles();
	}

	private void fencing() {
		out.section(Headings.FENCING);
		out.note("With SSH to the nodes, `clusterwright operate FILE confirm-fenced NODE` confirms a node whose power "
				+ "you have cut. It refuses one that still answers.");
		out.text("Nothing fails over until the lost node is fenced" + (Locking.isNeeded(site.cluster()) ? ", and shared storage hangs" : "")
				+ ". Pacemaker stops retrying after " + CibTree.graph(site.cluster()).property("stonith-max-attempts")
						.or(() -> site.cluster().daemons().value("pacemaker", "stonith-max-attempts")).map(RunbookCluster::code).orElseThrow()
				+ " failures, so try again yourself once you have fixed the fence device.");
		out.run("To see why it fails, on a healthy node:", "journalctl -u pacemaker -n 500 | grep fence");
		ResourceGraph cib = CibTree.graph(site.cluster());
		perNode("Try again", uname -> FenceCommand.asInFailover(cib, uname));
		out.text("If the fence device is dead, fence the node by hand: " + (isVirtual()
				? "force its virtual machine off, or cut the power of a hypervisor that does not answer" : "go to the machine, pull **every** power cord")
				+ ", and check that it is off. Only then tell the cluster:");
		out.warn("If the machine is still running, two nodes will write to the same data and destroy it. "
				+ (isVirtual() ? "A hypervisor that you cannot reach may still be running it." : "Have the cords in your hand when you type this."));
		perNode("Confirm that it is off", uname -> "pcs stonith confirm " + quote(uname));
		out.text("Leave the machine off until its fence device works again." + (site.hasDrbd() ? " If disks still hang, see " + link(Headings.FROZEN) + "." : ""));
	}

	private void perNode(String what, UnaryOperator<String> command) {
		out.table(List.of("Lost node", what), site.nodes().stream().map(n -> List.of(code(n), RichText.value(command.apply(n.uname().value())))).toList());
	}

	private void coldStart() {
		out.section(Headings.COLD_START);
		out.note(Maintenance.job("start"));
		out.text("Use the same procedure after a planned shutdown.");
		List<String> first = new ArrayList<>(List.of("the switches"));
		if (!SharedDisks.devices(site).isEmpty()) {
			first.add("the storage");
		}
		NetworkMount.all(site.cluster()).stream().findFirst().ifPresent(m -> first.add("the file server"));
		QuorumDevice.of(site.cluster()).ifPresent(d -> first.add("the qnetd host"));
		out.items(List.of("Power on " + listed(first) + ", and wait until they are up. A switch can take several minutes to start forwarding.",
				"Then power on " + site.all() + ". The cluster " + (site.startsAtBoot() ? "starts at boot." : "does not start at boot, so you have time to check things first."),
				"The clocks may be wrong after a long outage. Check them with `date`."));
		out.run(site.onAny(), (site.startsAtBoot() ? "" : "pcs cluster start --all --wait\n") + "pcs status");
		if (several()) {
			out.text(waitsForAll(site) ? "Nothing starts until " + site.all() + " have joined (`wait_for_all`). If one stays down, see " + link(Headings.partly(site)) + "."
					: "Once the cluster has quorum, it fences any node that has not joined, so start the nodes together.");
		}
		out.text("Pacemaker starts everything in the right order. Resources that were disabled stay disabled.");
		out.run("To enable them, on any node:", resources.command("enable", resources.services()));
	}

	private void partly() {
		out.section(Headings.partly(site));
		if (site.hasDrbd()) {
			out.warn("Did a missing node run longer than the rest? Then it has newer data. Do whatever it takes to bring it up first, or its latest writes are lost.");
		}
		out.run("On a node that came back:", "pcs cluster start\ncorosync-quorumtool -s");
		out.text(waitsForAll(site) ? "It shows `Activity blocked` and waits forever, because it cannot tell whether a missing node is off or just unreachable."
				: "Repeat this on every node that is up. With " + site.cluster().quorum().quorum() + " of " + site.cluster().quorum().totalVotes()
						+ " votes the cluster fences the missing nodes and starts by itself. Continue only if it shows `Activity blocked`.");
		out.warn("The next step overrides quorum. " + (isVirtual() ? "Force the missing nodes off first, and leave them off"
				: "Pull the power cords of the missing nodes first, and leave them out") + " until the cluster is running.");
		out.run("On a node that came back:", (waitsForAll(site) ? "pcs quorum unblock\n" : "") + (canLoseQuorum() ? EXPECT_PRESENT + "\n" : "") + "pcs status");
		out.text("If a node stays `UNCLEAN`, see " + link(Headings.FENCING) + ". " + (site.hasDrbd() ? "If the storage does not start, see " + link(DrbdRecovery.UNPROMOTED) + ". " : "")
				+ "Once a missing node is repaired, see " + link(Headings.BACK) + ".");
	}

	private void quorum() {
		Quorum quorum = site.cluster().quorum();
		out.section(Headings.QUORUM);
		out.text("The cluster needs " + quorum.quorum() + " of " + quorum.totalVotes() + " votes. Bring the missing nodes back; it resumes as soon as it has enough.");
		QuorumDevice.of(site.cluster()).ifPresent(d -> out.run("The quorum device must be `Connected`. On a healthy node:", "pcs quorum device status"));
		out.text("If they cannot come back soon, make sure that they are **off**, then lower the expected votes to the number present:");
		out.run("On a healthy node:", EXPECT_PRESENT);
		out.text("The missing nodes are then fenced. The expected votes go back up when they return.");
	}

	private void service() {
		String id = resources.services().stream().findFirst().map(resources::id).orElse("NAME");
		out.section(Headings.SERVICE);
		out.text("`pcs status` shows its state, and the reason under `Failed Resource Actions`. Fix storage first: whatever depends on it stays stopped without an error of its own. "
				+ "The commands below use " + RichText.value(id) + " as an example.");
		String cleanup = RichText.value("pcs resource cleanup " + id);
		out.table(List.of("State", "Meaning", "Do"), List.of(
				List.of("`Stopped`", "It failed to start, or may not run on any node that is up.", "Fix the cause, then " + cleanup),
				List.of("`Stopped (disabled)`", "Someone disabled it, or it has to be started by hand.", RichText.value("pcs resource enable " + id)),
				List.of("`FAILED (blocked)`", "It could not be stopped. Parts of it may still be running.", "Stop them by hand on that node, then " + cleanup),
				List.of("`Started`", "It is running but not responding.", RichText.value("pcs resource restart " + id))));
		out.run("To find out what keeps it from starting, on any node:", "pcs resource failcount show\npcs constraint location config --full");
		out.text("A constraint named `cli-ban-\u2026` or `cli-prefer-\u2026` is left over from a move. Remove it with " + RichText.value("pcs resource clear " + id) + ".");
		if (!Placement.guests(site).isEmpty()) {
			out.warn("Never start a cluster-managed guest with `virsh`. A guest that runs on two nodes destroys its disk.");
		}
	}

	private boolean isVirtual() {
		return site.nodes().stream().allMatch(node -> site.cluster().hypervisors().isVirtual(node)
				|| site.cluster().hypervisors().isInCloud(node));
	}
}
