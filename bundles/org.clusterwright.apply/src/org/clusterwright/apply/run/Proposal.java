package org.clusterwright.apply.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.Fingerprint;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Review;

/**
 * A plan, with what it was made from.
 *
 * @param id         tells it from other plans
 * @param rollback   the number of the journal entry whose design it goes back to, or 0
 * @param designFile the absolute path of the user's copy of the design; empty if it is not known
 */
public record Proposal(String id, Draft.Inputs inputs, ChangePlanner.Result result, int rollback, String designFile) {
	public Proposal(String id, Draft.Inputs inputs, ChangePlanner.Result result, int rollback) {
		this(id, inputs, result, rollback, "");
	}

	/** Of a job or an action. It is not saved, so it needs no fingerprint. */
	public static Proposal asFound(Draft draft, Optional<LiveCib> cib) {
		return new Proposal(UUID.randomUUID().toString(), Draft.Inputs.asFound(draft.design(), draft.state()),
				new ChangePlanner.Result(draft.build(cib.map(LiveCib::holds).orElse(List.of())),
						new Fingerprint(Map.of(), "", "", ""), cib.map(LiveCib::secretValues).orElse(Set.of()), false),
						0);
	}

	public ChangePlan plan() {
		return result.plan();
	}

	public Design design() {
		return inputs.design();
	}

	public ClusterState state() {
		return inputs.state();
	}

	public Proposal withId(String other) {
		return new Proposal(other, inputs, result, rollback, designFile);
	}

	public Proposal withReview(Review review) {
		return new Proposal(id, inputs, new ChangePlanner.Result(plan().withReview(review), result.fingerprint(),
				result.secretValues(), result.isSettling()), rollback, designFile);
	}

	public List<PendingRestart> pendingRestarts() {
		return PendingRestart.all(design(), state());
	}
}
