package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.act.Reboot;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** Takes the nodes from Debian 12 to 13 in place, one at a time, with the acts of a rolling update. */
public final class StackUpgrade {
	/** A survey has this answer only if the user has allowed an upgrade. */
	static final String HEADING = "upgrade";
	private static final Set<FileKind> OF_OTHER_CHANGES = EnumSet.of(FileKind.COROSYNC, FileKind.NETWORK,
			FileKind.FIREWALL, FileKind.SBD);
	private static final Set<StepKind> OTHER_CHANGES = EnumSet.of(StepKind.ADD_NODE, StepKind.REMOVE_NODE,
			StepKind.RESTART_CLUSTER, StepKind.COROSYNC, StepKind.RESOURCES, StepKind.DRBD_COPIES, StepKind.FIREWALL);

	private final Draft draft;
	private final List<String> nodes;
	private final List<FileChange> files;

	/** Before any other step has taken its files: the new stack's files cannot go onto the old system. */
	StackUpgrade(Draft draft) {
		this.draft = draft;
		nodes = draft.members().stream().filter(draft::needsUpgrade).toList();
		files = draft.take(file -> nodes.contains(file.node()));
		// Such a node can join only after its upgrade.
		nodes.stream().filter(node -> new VersionCanJoin(draft, node).violation(draft.state()).isPresent())
				.forEach(draft::bringBack);
	}

	/** A node that has the new system already needs no checks. */
	public static String question() {
		return "ask " + HEADING + " limited sh -c " + ShellQuote.single("grep -qs bookworm /etc/os-release || exit 0\n"
				+ DataLines.text(StackUpgrade.class, "upgrade.sh")) + "\n";
	}

	/** After all other steps, which give the nodes that were upgraded by hand what they lack. */
	void addSteps(PredictedCluster forecast, FenceSteps fencing) throws IOException {
		if (nodes.isEmpty()) {
			return;
		}
		CibElement cib = forecast.live().live().configuration();
		List<String> untouched = nodes.stream().filter(node -> !draft.node(node).hasMark(Marks.UPGRADE)).toList();
		check(cib, untouched);
		StopCluster.refuseIfFrozen(forecast, "take a node out");
		List<String> agents = cib.all().stream().filter(element -> element.get("class").matches("ocf|stonith"))
				.map(UpgradeObstacles::agent).distinct().toList();
		DebianUpgrade commands = new DebianUpgrade(Stream.concat(draft.design().packages().stream(), agents.stream()
				.flatMap(agent -> PackagedAgents.packageOf(Distribution.DEBIAN13, agent).stream())).distinct()
				.toList());
		List<String> order = NodeOutages.leastBusyFirst(draft).stream().filter(nodes::contains).toList();
		// The members that still have the old scheduler, and the nodes that have the new one, as the steps go by.
		List<String> old = new ArrayList<>(order.stream()
				.filter(node -> untouched.contains(node) && draft.node(node).runs("pacemakerd")).toList());
		List<String> upgraded = new ArrayList<>(draft.members());
		upgraded.removeAll(nodes);
		if (!untouched.isEmpty()) {
			addDownload(commands, untouched, old);
		}
		if (old.isEmpty()) {
			draft.note("Not checked: whether the new scheduler reads the CIB as the old one did. No node with "
					+ "Debian 12 runs Pacemaker.");
		}
		for (String node : order) {
			if (old.equals(List.of(node)) && !upgraded.isEmpty()) {
				draft.step(StepKind.CHECK, "Ask the new scheduler before the point of no return")
						.add(NewProgramCheck.ofInstalledScheduler(upgraded.getFirst(), node));
			}
			old.remove(node);
			addNode(node, forecast, commands, agents, old);
			upgraded.add(node);
			StepBuilder back = draft.step(StepKind.RESTART_NODE, "Bring " + node + " back").about(List.of(node));
			new StartNodes(forecast).addReturn(back, node, true, () -> fencing.addCheck(back, node));
		}
		draft.note("The point of no return is when the cluster stops on " + order.getLast() + ". After that, no node "
				+ "with Debian 12 can join. Until then, do not restart the cluster on such a node, because an "
				+ "upgraded node that has become the DC can turn it away.");
	}

	private void addDownload(DebianUpgrade commands, List<String> untouched, List<String> old) {
		StepBuilder step = draft.step(StepKind.CHECK, "Download Debian 13")
				.note("Tries the new programs from the downloaded packages, and stops if they object.")
				.run(Risk.NONE, untouched, commands.download().toArray(String[]::new))
				.add(NewProgramCheck.ofDownloadedSshd(untouched));
		if (!old.isEmpty()) {
			step.add(NewProgramCheck.ofDownloadedScheduler(old.getLast()));
		}
	}

	private void check(CibElement cib, List<String> untouched) {
		UpgradeObstacles obstacles = new UpgradeObstacles(draft);
		obstacles.checkCib(cib);
		if (draft.isOffline()) {
			obstacles.addChecksByHand(nodes);
		} else {
			untouched.forEach(obstacles::checkNode);
		}
		if (!draft.design().managesAll() || draft.state().skips(Skip.PACKAGES) || draft.state().skips(Skip.SYSTEM)) {
			draft.refuse(RefusalCode.UNSUPPORTED, "Apply upgrades only nodes whose packages, system and files it "
					+ "manages. Upgrade them by hand, as \"clusterwright migrate\" describes, and then apply.");
		}
		if (!draft.absentNodes().isEmpty()) {
			draft.refuse(RefusalCode.UNREACHABLE, "An upgrade needs every node. First bring back "
					+ WordList.of(draft.absentNodes()) + ".");
		}
		List<String> others = Stream.concat(
				files.stream().filter(StackUpgrade::isOtherChange).map(FileChange::path).distinct(),
				draft.steps().stream().filter(step -> OTHER_CHANGES.contains(step.kind()) || step.kind()
						== StepKind.STORAGE && !Collections.disjoint(step.nodes(), nodes))
						.map(step -> "\"" + step.title() + "\"")).toList();
		if (!others.isEmpty()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "An upgrade must be the only change, and this plan also has "
					+ WordList.of(others) + ". Apply that before or afterward. A database keeps its version and its "
					+ "paths during the upgrade.");
		}
		if (!draft.hasNodeOut()) {
			nodes.forEach(node -> draft.check(Guards.copiesRemain(draft, node)));
		}
	}

	/** In DRBD's files, the stacks differ only in the handler. */
	private static boolean isOtherChange(FileChange file) {
		return !file.isCosmetic() && (OF_OTHER_CHANGES.contains(file.kind()) || file.kind() == FileKind.DRBD
				&& file.diff().lines().anyMatch(line -> line.matches("[-+](?!\\s*fence-peer\\s).*")));
	}

	private void addNode(String name, PredictedCluster forecast, DebianUpgrade commands, List<String> agents,
			List<String> old)
			throws IOException {
		List<String> node = List.of(name);
		if (draft.node(name).runs("corosync")) {
			new StopNode(forecast, name, draft.uname(name)).add(draft.step(StepKind.RESTART_NODE,
					"Empty " + name + ", and stop the cluster there"), StopNode.Sequel.UPGRADE);
		}
		StepBuilder step = draft.step(StepKind.PACKAGES, "Upgrade " + name + " to Debian 13").about(node)
				.irreversible("the upgrade of " + name)
				.note("NICs keep their names, by files in /etc/systemd/network. Edited configuration files stay. Fence "
						+ "agents that the cluster does not use are removed.");
		if (!draft.isOffline()) {
			step.requires(Guards.clusterIsStopped(node));
		}
		Risk risk = Risk.SERVICES.unchecked("upgrading the packages");
		List<FileChange> own = files.stream().filter(file -> file.node().equals(name)).toList();
		step.add(Marks.set(node, Marks.OUT)).add(Marks.set(node, Marks.UPGRADE))
				.run(risk, node, commands.upgrade().toArray(String[]::new))
				.install(own, StorageSteps.WHILE_STOPPED.toArray(String[]::new));
		BuildProbe.tested(draft.cluster(), name).stream().filter(build -> build.handling() == BuildStep.Handling.RUN)
				.forEach(build -> step.run(risk, node, build.call()));
		step.run(risk, node, "sh steps/" + Procedure.BOOT_SERVICES);
		StepBuilder reboot = draft.step(StepKind.REBOOT, "Reboot " + name).add(NewProgramCheck.ofInstalledSshd(name));
		Reboot.add(draft, reboot, node, Optional.empty());
		agents.stream().filter(agent -> PackagedAgents.packageOf(Distribution.DEBIAN12, agent).isPresent())
				.forEach(agent -> reboot.require(node, DebianUpgrade.agentTest(agent),
						"The agent " + agent + " does not run there. Install it, and apply again."));
		if (draft.isOffline() && draft.design().packages().contains("drbd-dkms")) {
			reboot.require(node, "modinfo -F version drbd | grep -q '^9'", "DKMS has not built DRBD 9 for the new "
					+ "kernel. Install drbd-dkms from LINBIT's repository for trixie, and reboot.");
		}
		if (!old.isEmpty()) {
			// While the node has its mark, no later plan lets it join without this check.
			reboot.add(NewProgramCheck.ofInstalledScheduler(name, old.getLast()));
		}
		reboot.activated(own).add(Marks.clear(node, Marks.UPGRADE));
	}
}
