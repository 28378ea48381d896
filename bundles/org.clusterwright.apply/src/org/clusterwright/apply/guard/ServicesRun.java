package org.clusterwright.apply.guard;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** The last check of a job: every service is in service that no operator, rule or missing node keeps out of it. */
public final class ServicesRun implements SimulatedCondition, Action {
	private final PredictedCluster planned;
	private final Set<String> excused;
	/** As of the last look. */
	private List<IdleServices.Idle> idle = List.of();

	/** @param excused the services of which the plan has said that they will not run */
	public ServicesRun(PredictedCluster planned, Set<String> excused) {
		this.planned = planned;
		this.excused = excused;
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.NOT_IN_SERVICE;
	}

	@Override
	public String text() {
		return "every service runs that should";
	}

	@Override
	public Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException {
		PredictedCluster now = PredictedCluster.asFound(new Draft(Draft.Inputs.asFound(planned.draft().design(),
				state.leavingOut(planned.draft().state().without()))), planned.shells());
		idle = new IdleServices(now.live(), monitor).find(now);
		return new FirstCauses(idle.stream().filter(one -> !one.isExplained() && !excused.contains(one.service()))
				.toList()).lines().stream().reduce((one, other) -> one + "\n" + other);
	}

	@Override
	public void perform(Site site) throws IOException {
		try {
			site.require(List.of(this));
		} catch (Refusal refusal) {
			throw refusal.code() != code() ? refusal : new ServiceFailure("the job has done its part, but not "
					+ "everything is in service. " + refusal.getMessage().replace(Check.UNSAFE, ""));
		}
		idle.forEach(one -> site.warn(one.sentence()));
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public List<Action> parts() {
		return List.of(new Check(List.of(this)));
	}

	@Override
	public void describe(DocumentBuilder out) {
		parts().getFirst().describe(out);
	}
}
