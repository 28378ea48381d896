package org.clusterwright.apply.job;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/** Stops the cluster on a node or on all. It leaves nothing set, so that any way of starting it works. */
record Shutdown(JobDraft job) {
	void plan() throws IOException {
		Draft draft = job.draft;
		boolean hasQuorum = draft.state().quorateMonitor().isPresent();
		if (job.job.node().isEmpty() && !hasQuorum) {
			// Nobody can tell that the cluster does not run there.
			job.refuseUnlessLeftOut();
		}
		if (job.unfinished().isEmpty() && job.targets().stream().noneMatch(node -> draft.node(node).runs("corosync"))) {
			job.forecast.live().holdsInForce().stream().filter(Hold::freezes).findFirst().ifPresent(hold -> draft
					.warn("Services may still run without Pacemaker, because " + hold.sentence()
							+ ". Check that before you switch a node off."));
			return;
		}
		if (job.targets().containsAll(job.running())) {
			new StopCluster(job.forecast, job.targets()).addSteps();
		} else if (hasQuorum) {
			stopOne(draft, job.job.node());
		} else {
			draft.refuse(RefusalCode.NOT_RUNNING,
					"The cluster has no quorum, so nothing can move. Stop the whole cluster instead.");
		}
	}

	private void stopOne(Draft draft, String name) throws IOException {
		List<String> node = List.of(name);
		job.requireAbsentNodesGone();
		StepBuilder step = draft.step(StepKind.RESTART_NODE, "Empty " + name + ", and stop the cluster there")
				.about(node);
		new StopNode(job.forecast, name, draft.uname(name)).add(step, StopNode.Sequel.STAYS_STOPPED);
		step.add(Marks.clear(node, Marks.STANDBY)).add(Marks.clear(node, Marks.OUT));
		draft.warn("Nothing can fail over to " + name + " until the cluster starts there again.");
		job.addFinalCheck();
	}
}
