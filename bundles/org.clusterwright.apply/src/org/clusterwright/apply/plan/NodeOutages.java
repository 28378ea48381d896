package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.act.NetworkGuard;
import org.clusterwright.apply.act.Reboot;
import org.clusterwright.apply.act.Standby;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.OwnMachine;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.step.StepTransition;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.status.readers.CrmMon;

/** The steps of an apply for which the cluster stops: on one node at a time, or on all. */
public record NodeOutages(Draft draft, PredictedCluster forecast) {
	/**
	 * The members in the order that moves services least often. One that is out already comes first, and the one that
	 * this program runs on last.
	 */
	public static List<String> leastBusyFirst(Draft draft) {
		return draft.members().stream().sorted(Comparator
				.comparing((String name) -> !draft.isOut(name) && !draft.node(name).hasMark(Marks.STANDBY))
				.thenComparing(new OwnMachine(draft)::isOwn).thenComparing(name -> load(draft, name))).toList();
	}

	/** How many services would have to leave the node. */
	private static long load(Draft draft, String node) {
		return draft.state().quorateMonitor().stream().flatMap(monitor -> monitor.report().resources().stream())
				.filter(top -> top.instances().stream().anyMatch(one -> one.nodes().contains(draft.uname(node))
						&& !one.isFenceDevice() && (top.kind() != CrmMon.Kind.CLONE || one.isPromoted()))).count();
	}

	void addStart() {
		List<String> nodes = draft.design().nodeNames();
		new StartNodes(forecast).add(draft.step(StepKind.ADD_NODE, "Start the cluster"), nodes, nodes.size());
	}

	void addFullStop(List<FileChange> files, SbdChange sbd) throws IOException {
		List<String> nodes = draft.design().nodeNames();
		StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop the cluster, change it, and start it again");
		draft.fullStopReasons().forEach(reason -> step.note("The cluster must stop because " + reason + "."));
		new StopCluster(forecast, nodes).addForChange(step);
		sbd.addWhileStopped(step);
		change(step, files, files);
		new StartNodes(forecast).add(step, nodes, nodes.size());
		for (String node : nodes.stream().filter(name -> draft.node(name).hasMark(Marks.STANDBY)).toList()) {
			new Standby(forecast, node, draft.uname(node)).addEnd(step);
		}
		Stream.of(Marks.STANDBY, Marks.NEW, Marks.OUT, Marks.STOPPED)
				.forEach(mark -> step.add(Marks.clear(nodes, mark)));
	}

	/**
	 * A node that an interrupted apply has left out comes first.
	 *
	 * @param also the nodes that restart even if none of their files changes
	 */
	void addRolling(List<FileChange> files, List<String> also) throws IOException {
		Predicate<String> isOut = name -> draft.isOut(name) || draft.node(name).hasMark(Marks.STANDBY);
		for (String node : leastBusyFirst(draft)) {
			List<FileChange> own = files.stream().filter(file -> file.node().equals(node)).toList();
			boolean restarts = !own.isEmpty() || also.contains(node);
			if ((restarts || isOut.test(node)) && !draft.needsUpgrade(node)) {
				StopCluster.refuseIfFrozen(forecast, "take a node out");
				if (draft.members().stream().noneMatch(isOut) && new DrbdCopies(draft).isUsed()) {
					// Each node is asked again when its turn comes, but the change should not stop halfway.
					draft.check(Guards.copiesRemain(draft, node));
				}
				addRolling(node, own, files, restarts);
			}
		}
	}

	private void addRolling(String name, List<FileChange> files, List<FileChange> all, boolean restarts)
			throws IOException {
		StepBuilder step = draft.step(StepKind.RESTART_NODE, !restarts ? "Bring " + name + " back"
				: "Take " + name + " out, change it, and bring it back");
		if (restarts) {
			new StopNode(forecast, name, draft.uname(name)).add(step, StopNode.Sequel.RESTART);
			change(step, files, all);
		}
		SharedDiskSteps.connectBeforeReturn(draft, step, name);
		new StartNodes(forecast).addReturn(step, name, false, () -> { });
	}

	private void change(StepBuilder step, List<FileChange> files, List<FileChange> all) {
		List<String> booting = FileChange.nodes(files.stream().filter(FileSteps::isReadAtBoot).toList());
		List<String> rebooted = booting.stream().filter(node -> hasBootedWith(node, files)).toList();
		List<String> rebooting = booting.stream().filter(node -> !rebooted.contains(node)).toList();
		rebooted.forEach(node -> step.note(node + " has rebooted with these files already."));
		List<String> guarded = FileChange.nodes(files.stream().filter(f -> f.kind() == FileKind.NETWORK).toList());
		NetworkGuard guard = new NetworkGuard(draft, guarded, files);
		guard.followLogins(step, all);
		Reboot.forget(step, rebooting);
		guard.arm(step);
		step.install(files, StorageSteps.WHILE_STOPPED.toArray(String[]::new));
		if (!rebooted.isEmpty()) {
			step.leadsTo(new StepTransition.Rebooted(rebooted));
		}
		Reboot.addForFiles(draft, step, rebooting, Optional.of(Reboot.FOR_FILES));
		guard.confirm(step);
		step.activated(files);
		Reboot.forget(step, booting);
	}

	private boolean hasBootedWith(String node, List<FileChange> files) {
		return Reboot.hasHappened(draft.node(node), Reboot.FOR_FILES)
				&& files.stream().filter(file -> file.node().equals(node) && FileSteps.isReadAtBoot(file))
						.allMatch(FileChange::isWritten);
	}
}
