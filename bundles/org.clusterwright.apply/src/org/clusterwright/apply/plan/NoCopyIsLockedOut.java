package org.clusterwright.apply.plan;

import java.util.Optional;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;

/** DRBD has lifted its bans. While one is left, a current copy still cannot be promoted. */
public record NoCopyIsLockedOut() implements Precondition {
	@Override
	public String text() {
		return "DRBD has locked out no node";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		Optional<CibElement> cib = state.speaker().flatMap(node -> node.cib().ifKnown());
		return cib.isEmpty() ? Optional.of(NodesAreOnline.NO_ANSWER)
				: cib.get().configuration().all("rsc_location").filter(CibEdits::isDrbdsBan).findFirst()
						.map(ban -> "The constraint " + ban.id() + " keeps the other nodes from taking over."
								+ NodesAreOnline.SEE_STATUS);
	}
}
