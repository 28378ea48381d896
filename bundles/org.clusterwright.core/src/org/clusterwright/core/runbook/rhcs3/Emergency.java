package org.clusterwright.core.runbook.rhcs3;

import static org.clusterwright.core.runbook.Headings.link;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.NodeSections;
import org.clusterwright.core.runbook.Overview;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** For somebody who was woken up: what is seen, and what to do about it. It stands at the very top of the runbook. */
final class Emergency {
	private final RunbookCluster site;
	private final DocumentBuilder out;

	private Emergency(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	/** Symptoms and where to read on. */
	static void index(RunbookCluster site, DocumentBuilder out) {
		List<List<String>> rows = new ArrayList<>();
		if (site.nodes().size() > 1) {
			rows.add(List.of("A node does not answer, or has just been fenced", link(Headings.SILENT)));
			rows.add(List.of("Everything hangs; the log repeats `fence \u2026 failed`", link(Headings.FENCING)));
		}
		if (site.hasDrbd()) {
			if (site.hasHandler()) {
				rows.add(List.of("Disks hang; `/proc/drbd` shows `s-----`", link(Headings.FROZEN)));
			}
			if (DrbdTrouble.refuses(site)) {
				rows.add(List.of("A service does not start; the log says `Refusing to be Primary`", link(DrbdTrouble.REFUSED)));
			}
			rows.add(List.of("Split brain: `/proc/drbd` shows `StandAlone`", link(Headings.SPLIT)));
		}
		rows.addAll(SharedDisks.symptoms(site));
		rows.add(List.of("All power was lost, or everything is switched off", link(Headings.COLD_START)));
		if (site.nodes().size() > 1) {
			rows.add(List.of(site.nodes().size() == 2 ? "After an outage only one node comes back" : "After an outage some nodes stay down", link(Headings.partly(site))));
		}
		if (canLoseQuorum(site)) {
			rows.add(List.of("`cman_tool status` says `Activity blocked`", link(Headings.QUORUM)));
		}
		if (!site.cluster().services().all().isEmpty()) {
			rows.add(List.of(Placement.guests(site).isEmpty() ? "A service is `failed` or `stopped`" : "A service or a guest is `failed` or `stopped`", link(Headings.SERVICE)));
		}
		rows.add(List.of("A disk or a machine needs replacing", link(Replacement.DISK) + ", " + link(Replacement.NODE)));
		out.table(List.of("Symptom", "See"), rows);
		out.text("**Planned work:** [[" + Headings.PLANNED + "]]. **Building the cluster:** begin at [[" + Overview.TITLE + "]] and work down.");
	}

	private static boolean canLoseQuorum(RunbookCluster site) {
		return site.nodes().size() > 1 && !site.cluster().quorum().twoNode().value();
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		new Emergency(site, out).write();
	}

	private void write() {
		out.chapter("When something is wrong");
		look();
		if (site.nodes().size() > 1) {
			silent();
			fencing();
		}
		DrbdTrouble.write(site, out);
		SharedDisks.trouble(site, out);
		ColdStart.write(site, out);
		if (canLoseQuorum(site)) {
			quorum();
		}
		if (!site.cluster().services().all().isEmpty()) {
			service();
		}
	}

	private void look() {
		out.section("Look first");
		out.text("Look before you touch anything; a reboot at the wrong moment turns one failure into two." + (site.nodes().size() == 1 ? "" : " On any node that answers:"));
		List<List<String>> rows = new ArrayList<>();
		boolean several = site.nodes().size() > 1;
		if (!site.cluster().services().all().isEmpty()) {
			rows.add(List.of("`clustat`", "every node `Online`, every service `started`", link(Headings.SERVICE)));
		}
		rows.add(List.of("`cman_tool status`", "`Nodes: " + site.nodes().size() + "`, no `Activity blocked`", canLoseQuorum(site) ? link(Headings.QUORUM) : RunbookCluster.NOTHING));
		if (several) {
			rows.add(List.of("`cman_tool nodes`", "`M` for every node; `X` marks one that has left or died", link(Headings.SILENT)));
			rows.add(List.of("`fence_tool ls`", "`victim count 0`", link(Headings.FENCING)));
		}
		if (site.hasDrbd()) {
			String trouble = site.hasHandler() ? link(Headings.FROZEN) + ", " + link(Headings.SPLIT) : link(Headings.SPLIT);
			rows.add(List.of("`cat /proc/drbd`", "`cs:Connected`, `ds:UpToDate/UpToDate`, `r-----`", trouble));
		}
		out.table(List.of("Command", "Healthy output", "Otherwise"), rows);
		out.run("Then the log:", "tail -n 50 /var/log/messages");
	}

	private void silent() {
		Timings t = Timings.of(site);
		boolean services = !site.cluster().services().all().isEmpty();
		out.section(Headings.SILENT);
		out.text("The others start fencing it within " + Timings.seconds(t.untilFencing()) + (services ? ", and then take over its services" : "") + ". Check that this worked. On another node:");
		out.run("", "cman_tool nodes\ngrep " + (site.hasHandler() ? "-E 'fence|obliterate-peer'" : "fence") + " /var/log/messages | tail -n 20" + (services ? "\nclustat" : ""));
		out.items(List.of(
				"`fence \u2026 success`: **the worst is over.** Find out why the node died before you let it rejoin: check its console, its BMC's event log, and the last lines of its own log. Then [["
						+ Headings.BACK + "]].",
				"`fence \u2026 failed`, repeatedly: **the cluster is stuck.** Go to [[" + Headings.FENCING + "]].",
				"Nothing, and `cman_tool nodes` shows `M`: **the cluster still sees the node.** Either it is overloaded or only your connection to it is down. Use its console."));
		new NodeSections(site, out).consoles();
	}

	private void fencing() {
		boolean waiting = site.cluster().lvmConfiguration().clustered() || !site.cluster().services().isEmpty();
		out.section(Headings.FENCING);
		out.text("Until the lost node is fenced, the cluster is blocked" + (waiting ? ": no locks, no shared storage, no failover" : "")
				+ ". `fenced` keeps trying, so the cluster recovers as soon as the fence device works again. Otherwise, on a healthy node:");
		commands("Try again, and see what the agents say", "fence_node -v ");
		out.text("If the fence device is dead, fence the node by hand: go to the machine, pull **every** power cord, and check that it is off. Only then tell the cluster, and answer `absolutely`:");
		out.warn("If the machine is still running, two nodes will write to the same data and destroy it. Have the cords in your hand when you type this.");
		commands("Confirm that it is off", "fence_ack_manual ");
		out.expect("The log then says:", "fenced[\u2026]: fence \u2026 overridden by administrator intervention");
		if (site.hasHandler()) {
			out.text("DRBD requests fencing separately, and may still be waiting: see [[" + Headings.FROZEN + "]]" + (DrbdTrouble.refuses(site) ? " and [[" + DrbdTrouble.REFUSED + "]]" : "") + ".");
		}
		out.text("Leave the machine off until its fence device works again.");
	}

	/** The command for each node that may be lost, so that nobody has to put in a name at night. */
	private void commands(String what, String command) {
		out.table(List.of("Lost node", what), site.nodes().stream().map(n -> List.of(RunbookCluster.code(n), RichText.value(command + ShellWords.quote(n.hostName().value())))).toList());
	}

	private void quorum() {
		Quorum quorum = site.cluster().quorum();
		out.section(Headings.QUORUM);
		out.text("The cluster needs " + quorum.quorum() + " of " + quorum.totalVotes() + " votes. With fewer it stops everything, so that two halves cannot both continue. Bring missing nodes back"
				+ (quorum.disk().isPresent() ? " and check the quorum disk: `mkqdisk -L` must list it, and `clustat` must show it `Online`." : ". The cluster resumes as soon as it has enough votes."));
		out.text("If they cannot come back soon, make sure that they are **off**, and let the rest continue without them. With one node left, for example:");
		out.run("On a healthy node:", "cman_tool expected -e 1");
		out.text("The missing nodes are then fenced. The expected votes go back up when they return.");
	}

	private void service() {
		List<EffectiveService> all = site.cluster().services().all();
		EffectiveService example = all.stream().filter(EffectiveService::isVm).findFirst().or(() -> all.stream().filter(s -> s.nodes().size() > 1).findFirst()).orElse(all.get(0));
		String name = ShellWords.quote(example.id());
		String start = Clusvcadm.enable(site, example);
		out.section(Headings.SERVICE);
		out.text("`clustat` shows its state. The commands are for " + Clusvcadm.shown(example) + "; run them on any node.");
		out.table(List.of("State", "Meaning", "Do"), List.of(
				List.of("`stopped`", "No node could start it.", "Read the log, fix the cause" + (DrbdTrouble.refuses(site) ? " (`Refusing to be Primary`: " + link(DrbdTrouble.REFUSED) + ")" : "") + ", then " + RichText.value(start)),
				List.of("`disabled`", "Someone disabled it, or it has to be started by hand.", RichText.value(start)),
				List.of("`failed`", "It could not be stopped. Parts of it may still be running.", "On its last owner, make sure that none of it is still running (" + (example.isVm() ? "`virsh list`"
						: "processes, mounts, addresses") + "). Then " + RichText.value("clusvcadm -d " + name) + " and " + RichText.value(start)),
				List.of("`started`", "It is running but not responding.", RichText.value("clusvcadm -R " + name))));
		out.run("To find the cause, on the node where it should run:", "grep rgmanager /var/log/messages | tail -n 40");
		if (example.isVm()) {
			out.warn("Never start a cluster-managed guest with `virsh`. A guest that runs on two nodes destroys its disk.");
		}
		all.stream().filter(s -> !s.isVm() && Placement.nodes(site, s).size() > 1).findFirst().map(s -> s.name().value()).ifPresent(s -> {
			String test = "rg_test test " + FirstStart.CONF + " ";
			out.text("If the log does not help, start the service by hand on one node and watch the output. Disable it in `rgmanager` first, and stop it again afterwards. For " + RichText.value(s) + ":");
			out.run("", "clusvcadm -d " + ShellWords.quote("service:" + s) + "\n" + test + "start service " + ShellWords.quote(s) + "\n" + test + "stop service " + ShellWords.quote(s));
		});
	}

	/** DRBD's handler, where it is ours. */
	static String handler() {
		return "`" + Rhcs3.FENCE_PEER + "`";
	}
}
