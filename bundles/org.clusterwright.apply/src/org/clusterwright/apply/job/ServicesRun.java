package org.clusterwright.apply.job;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.Forecast;
import org.clusterwright.apply.plan.IdleServices;
import org.clusterwright.apply.plan.LiveCib;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Draft;

/**
 * Every service runs that no operator or rule keeps stopped.
 *
 * @param excused those that the plan has said will not
 */
record ServicesRun(Draft planned, Shells shells, Set<String> excused) implements SimulatedCondition {
	@Override
	public String text() {
		return "every service runs that should";
	}

	@Override
	public Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException {
		Draft now = JobPlanner.draft(planned.design(), state.leavingOut(planned.state().without()));
		LiveCib cib = LiveCib.asFound(now);
		return new IdleServices(cib, monitor).find(new Forecast(now, cib, Optional.of(shells))).stream()
				.filter(idle -> !idle.isExplained() && !excused.contains(idle.service()))
				.map(IdleServices.Idle::sentence).reduce((one, other) -> one + " " + other);
	}
}
