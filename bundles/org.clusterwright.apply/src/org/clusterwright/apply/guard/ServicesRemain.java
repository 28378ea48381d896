package org.clusterwright.apply.guard;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.cib.WhyNot;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.model.text.WordList;

/**
 * Pacemaker would keep in service what runs on a node, if that were emptied now. A current copy is not enough for that:
 * its agent must have noticed, and nothing may have failed on the other node.
 *
 * @param excused        the resources of which the plan has said that they have no other node
 * @param mayBeUnchecked whether a replica passes of which we cannot tell that it is current
 */
public record ServicesRemain(Shells shells, String uname, Set<String> excused, boolean mayBeUnchecked)
		implements SimulatedCondition {
	/** For a step that promotes nothing itself. */
	public ServicesRemain(Shells shells, String uname, Set<String> excused) {
		this(shells, uname, excused, true);
	}

	/** With those excused that have no other node after the steps so far. */
	public static ServicesRemain asForecast(PredictedCluster forecast, String uname) throws IOException {
		Simulation.Outcome outcome = new ServicesRemain(forecast.shells(), uname, Set.of())
				.emptied(forecast.draft().state(), forecast.cib());
		return new ServicesRemain(forecast.shells(), uname,
				forecast.monitor().orElseThrow().lostBy(outcome.monitor()).keySet());
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.NO_TAKEOVER;
	}

	@Override
	public String text() {
		return "what runs on " + uname + " could fail over";
	}

	@Override
	public Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException {
		Simulation.Outcome outcome = emptied(state, state.cib().orElseThrow());
		for (ResourceChange change : outcome.changes()) {
			if (change.kind() == ResourceChange.Kind.FENCE) {
				return Optional.of("Nothing moves until " + change.resource() + " has been fenced."
						+ NodesAreOnline.SEE_STATUS);
			}
		}
		List<String> stranded = monitor.lostBy(outcome.monitor()).keySet().stream()
				.filter(id -> !excused.contains(id)).toList();
		if (!stranded.isEmpty()) {
			return Optional.of("No other node could take over " + WordList.of(stranded) + "."
					+ new WhyNot(outcome.after(), uname).sentences(stranded.getFirst()));
		}
		// Scores change as nodes come back, so another copy than the planned one may be promoted by now.
		for (ReplicaIsCurrent successor : ReplicaIsCurrent.between(monitor, outcome.monitor(), mayBeUnchecked)) {
			Optional<String> violation = successor.violation(state);
			if (violation.isPresent()) {
				return violation;
			}
		}
		return Optional.empty();
	}
	private Simulation.Outcome emptied(ClusterState state, CibElement cib) throws IOException {
		return new Simulation(shells, state.speaker().orElseThrow().name(), UnaryOperator.identity())
				.of(CibEdits.withStandby(cib, uname, true));
	}
}
