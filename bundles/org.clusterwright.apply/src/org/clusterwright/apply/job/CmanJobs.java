package org.clusterwright.apply.job;

import java.io.IOException;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Draft;

/** Plans jobs on rhcs3, where most are left to the runbook. */
record CmanJobs(Job job, Draft draft, Shells shells) {
	void plan() throws IOException {
		String section = switch (job.kind()) {
			case UPDATE -> "Install updates";
			case REBOOT -> "Take a node out";
			case STOP -> job.node().isEmpty() ? "Stop the whole cluster" : "Take a node out";
			case START -> job.node().isEmpty() ? "All power was lost" : "Bring a node back";
			case FENCE, CONFIRM_FENCED -> "Fencing fails";
		};
		throw new Refusal("This job needs Pacemaker. Follow \"" + section + "\" in the runbook.");
	}
}
