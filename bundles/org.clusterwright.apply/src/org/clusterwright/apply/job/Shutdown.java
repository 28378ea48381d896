package org.clusterwright.apply.job;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.plan.ClusterStop;
import org.clusterwright.apply.plan.LiveCib;
import org.clusterwright.apply.plan.NodeOutages;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/** Stops the cluster on a node or on all. It leaves nothing set, so that any way of starting it works. */
record Shutdown(JobDraft job) {
	/** A standby that ends when Pacemaker does. */
	static final String UNTIL_RESTART = "--lifetime reboot ";

	void plan() throws IOException {
		Draft draft = job.draft;
		boolean isBegun = job.unfinished().isPresent();
		if (!isBegun && job.targets().stream().noneMatch(node -> draft.node(node).runs("corosync"))) {
			return;
		}
		if (!job.running().isEmpty()) {
			job.outages.refuseIfFrozen("stop the cluster");
		}
		if (draft.state().quorateMonitor().isPresent()) {
			job.requireAbsentNodesGone();
		}
		if (job.targets().containsAll(job.running())) {
			stopAll(draft, job.targets());
		} else {
			stopOne(draft, job.job.node());
		}
	}

	private void stopOne(Draft draft, String name) throws IOException {
		List<String> node = List.of(name);
		String uname = draft.uname(name);
		if (draft.state().quorateMonitor().isEmpty()) {
			draft.refuse("The cluster has no quorum, so nothing can move. Stop the whole cluster instead.");
			return;
		}
		if (job.runs(name)) {
			new RunningDrbd(draft).otherCopiesAreCurrent(uname, true).forEach(draft::check);
		}
		StepBuilder step = draft.step(StepKind.RESTART_NODE, "Empty " + name + ", and stop the cluster there")
				.about(node);
		job.outages.stop(step, name, uname, job.runs(name));
		if (!job.cib.operatorHas(Hold.Kind.STANDBY, uname)) {
			step.run(job.running().stream().filter(other -> !other.equals(name)).limit(1).toList(),
					NodeOutages.standby(uname, "--delete"));
		}
		step.add(Marks.clear(node, Marks.STANDBY)).add(Marks.clear(node, Marks.OUT));
		draft.warn("Nothing can fail over to " + name + " until the cluster starts there again.");
		job.addFinalCheck();
	}

	/** The services stop while all nodes are there, so none moves, and all DRBD copies end up the same. */
	private void stopAll(Draft draft, List<String> nodes) {
		ClusterState state = draft.state();
		if (state.quorateMonitor().isPresent() && (state.hasMark(Marks.HELD) || !state.hasMark(Marks.STOPPED))
				&& !job.cib.operatorHas(Hold.Kind.DISABLED, "cluster")) {
			StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop the services").outage()
					.add(Marks.set(nodes, Marks.HELD)).add(new Commands.Run(job.speaker(), "crm_attribute --name "
							+ LiveCib.STOP_ALL + " --update true\n" + NodeOutages.SETTLE, Effect.FULL_STOP))
					.add(Marks.set(nodes, Marks.STOPPED));
			job.outages.interruptAll(step);
			for (String uname : draft.unames(job.running())) {
				step.run(job.speaker(), NodeOutages.standby(uname, UNTIL_RESTART + "--update on"));
			}
			step.await(job.speaker(), "now=$(" + ClusterMonitor.COMMAND + ") && ! echo \"$now\" "
					+ "| grep '<node .* online=.true. standby=.false.*type=.member'", "all nodes are in standby",
					Duration.ofMinutes(1));
			release(job, step, job.speaker());
		}
		StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop Pacemaker and corosync");
		ClusterStop.everywhere(step, nodes);
		step.add(Marks.clear(nodes, Marks.STOPPED))
				.note("The machines stay on. You can switch them off afterward.");
	}

	/** Ends stop-all-resources. Deleting it would be drift if the design has it. */
	static void release(JobDraft job, StepBuilder step, List<String> speaker) {
		boolean isDesigned = job.draft.design().text(speaker.getFirst(), LiveCib.PATH)
				.contains('"' + LiveCib.STOP_ALL + '"');
		step.run(speaker, "crm_attribute --name " + LiveCib.STOP_ALL + (isDesigned ? " --update false" : " --delete"))
				.add(Marks.clear(job.draft.members(), Marks.HELD));
	}
}
