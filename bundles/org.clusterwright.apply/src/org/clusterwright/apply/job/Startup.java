package org.clusterwright.apply.job;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.OverrideQuorum;
import org.clusterwright.apply.act.Standby;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** Starts the cluster on a node or on all, and ends what an interrupted job has left set there. */
final class Startup {
	private final JobDraft job;
	private final Draft draft;
	private final ClusterState state;
	private final StartNodes start;
	/** Those that run the cluster afterward. */
	private final List<String> nodes;

	Startup(JobDraft job) {
		this.job = job;
		draft = job.draft;
		state = draft.state();
		start = new StartNodes(job.forecast);
		nodes = draft.members().stream().filter(node -> job.runs(node) || job.targets().contains(node)).toList();
	}

	void plan() throws IOException {
		boolean isHeld = state.hasMark(Marks.STOPPED) || state.hasMark(Marks.HELD);
		boolean isRunning = state.quorateMonitor().isPresent();
		List<String> starting = nodes.stream().filter(node -> !isRunning || isHeld || job.targets().contains(node)
				&& (!hasJoined(node) || draft.isOut(node) || draft.node(node).hasMark(Marks.STANDBY))).toList();
		List<String> idle = draft.members().stream().filter(node -> !nodes.contains(node)).toList();
		if (!idle.isEmpty() && (!isRunning || isHeld)) {
			draft.refuse(RefusalCode.FENCING,
					WordList.of(idle) + (idle.size() == 1 ? " answers" : " answer") + " too, and would be fenced "
					+ "for not joining. Start the whole cluster, without a node's name; or switch off what stays out.");
			return;
		}
		if (isRunning) {
			job.requireAbsentNodesGone();
		}
		if (!starting.isEmpty()) {
			List<String> missing = isRunning ? List.of() : job.absent();
			StepBuilder step = draft.step(isRunning ? StepKind.RESTART_NODE : StepKind.RESTART_CLUSTER,
					"Start the cluster on " + WordList.of(starting)).about(starting);
			if (missing.isEmpty()) {
				start.add(step, starting, nodes.size());
			} else {
				new OverrideQuorum(job.forecast, nodes, missing).add(step);
			}
			addRelease(step, starting);
			missing.forEach(node -> step.requires(Guards.isFenced(node, draft.uname(node))));
			step.run(Risk.NONE, starting.subList(0, 1), CibPush.SETTLE);
			for (String node : isRunning && !isHeld ? starting : List.<String>of()) {
				start.forecastReturn(step, node);
				if (!job.runs(node)) {
					draft.check(new VersionCanJoin(draft, node));
				}
				warnOfReturn(node);
			}
		}
		if (starting.isEmpty() && job.job.node().isEmpty() && job.unfinished().isEmpty()) {
			job.refuseUnlessLeftOut();
		}
		// Its entry in the journal is what gives up a job that has stopped.
		if (!starting.isEmpty() || state.lastJob().filter(last -> !last.isComplete()).isPresent()) {
			List<String> working = job.targets().stream().filter(node -> !standby(node).isOperators()).toList();
			if (start.hasCopies() && nodes.size() > 1 && !working.isEmpty()) {
				StepBuilder step = draft.step(StepKind.CHECK, "Wait until the copies are in sync");
				working.forEach(node -> start.awaitCopies(step, node));
			}
			job.addFinalCheck();
		}
	}

	/** Where the cluster starts at boot, Pacemaker runs for a while before that. */
	private boolean hasJoined(String node) {
		return job.runs(node) && state.quorateMonitor().flatMap(monitor -> monitor.report().node(draft.uname(node)))
				.filter(one -> one.isOnline() && !one.isJoining()).isPresent();
	}

	private void warnOfReturn(String node) {
		if (state.behind().contains(node)) {
			draft.warn(node + " has missed the last apply. " + command("apply") + " brings it up to date before it "
					+ "starts the cluster there; this does not.");
		}
		if (state.quorateMonitor().flatMap(monitor -> monitor.report().node(draft.uname(node)))
				.filter(CrmMon.Node::isUnclean).isPresent()) {
			draft.warn("The cluster still wants to fence " + node + ", and may do so while it joins.");
		}
	}

	private Standby standby(String node) {
		return new Standby(job.forecast, node, draft.uname(node));
	}

	private void addRelease(StepBuilder step, List<String> starting) {
		for (String node : starting) {
			if (draft.node(node).hasMark(Marks.STANDBY) || state.hasMark(Marks.STOPPED) && job.runs(node)) {
				standby(node).addEnd(step);
			}
			if (standby(node).isOperators()) {
				draft.warn(node + " is in standby, and runs nothing until you use " + operate("unstandby", node) + ".");
			}
		}
		if (state.hasMark(Marks.HELD)) {
			new StopCluster(job.forecast, nodes).addRelease(step, starting.getFirst());
		}
		Stream.of(Marks.STANDBY, Marks.OUT, Marks.STOPPED).forEach(mark -> step.add(Marks.clear(starting, mark)));
	}
}
