package org.clusterwright.apply.job;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.model.text.WordList;

/**
 * Pacemaker would find another node for what runs on these. A current DRBD copy is not enough for that: its agent must
 * have noticed, and nothing may have failed on the node.
 *
 * @param excused the resources that have no other node even when all is well
 */
record FailoverWorks(Shells shells, List<String> unames, Set<String> excused) implements SimulatedCondition {
	/** For the cluster as the steps so far leave it. */
	static FailoverWorks after(JobDraft job, List<String> nodes) throws IOException {
		FailoverWorks strict = new FailoverWorks(job.shells, job.draft.unames(nodes), Set.of());
		return new FailoverWorks(job.shells, strict.unames(), strict.stranded(job.speaker().getFirst(),
				job.forecast.cib()));
	}

	@Override
	public String text() {
		return "what runs on " + WordList.of(unames) + " could fail over";
	}

	@Override
	public Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException {
		Set<String> stranded = stranded(state.speaker().orElseThrow().name(), state.cib().orElseThrow());
		return stranded.isEmpty() ? Optional.empty() : Optional.of("No other node could take over "
				+ WordList.of(stranded) + ". See \"clusterwright status\".");
	}

	private Set<String> stranded(String speaker, CibElement cib) throws IOException {
		Set<String> stranded = new TreeSet<>();
		for (String uname : unames) {
			Simulation.Outcome outcome = new Simulation(shells, speaker, UnaryOperator.identity())
					.of(CibEdits.withStandby(cib, uname, true));
			outcome.changes().stream().filter(ResourceChange::interrupts).map(ResourceChange::resource)
					.filter(id -> !outcome.running().containsKey(id) && !excused.contains(id)).forEach(stranded::add);
		}
		return stranded;
	}
}
