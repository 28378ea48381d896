package org.clusterwright.core.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.readers.Clustat;
import org.clusterwright.core.readers.CrmMon;

/** What a node has said that bears on failover. Only this package reads it. */
public final class FailoverFacts {
	static final FailoverFacts NONE = new FailoverFacts(Map.of(), Optional.empty());

	final Optional<MonitorReport> monitor;
	final Optional<VoteCount> votes;
	final Optional<SimulatedDeath> death;
	/** What the simulation said in place of a result; empty if it has one, or has not answered. */
	final String deathProblem;
	/** rgmanager's names of the services that it does not touch. */
	final Set<String> frozen;
	/** The cluster's names of the members on which rgmanager runs. */
	final Set<String> rgmanagers;
	/** Whether {@code fence_tool} has answered without naming a fence domain. */
	final boolean outsideFenceDomain;
	/** Whether cman has suspended the node, because it cannot load the version that the others have. */
	final boolean suspended;
	/** The lines of {@code alerts} in {@code probe.sh}. */
	final List<String> alerts;
	final ApplyReport apply;

	private final List<Answer> source;

	FailoverFacts(Map<Probe, Answer> answers, Optional<CrmMon> report) {
		Answer nothing = new Answer(0, "");
		source = Stream.of(Probe.SERVICES, Probe.MEMBERS, Probe.FAILOVER, Probe.FENCING, Probe.ALERTS, Probe.APPLY)
				.map(probe -> answers.getOrDefault(probe, nothing)).toList();
		String services = answers.getOrDefault(Probe.SERVICES, nothing).text();
		Answer simulation = answers.getOrDefault(Probe.FAILOVER, nothing);
		monitor = report.map(MonitorReport::new);
		votes = VoteCount.of(answers.getOrDefault(Probe.MEMBERS, nothing).text());
		death = SimulatedDeath.of(simulation);
		deathProblem = death.isPresent() || simulation.equals(nothing) ? ""
				: simulation.code() == 0 ? "its answer is too long" : simulation.complaint();
		Optional<Clustat> clustat = Clustat.read(services);
		frozen = clustat.map(Clustat::frozen).orElse(Set.of());
		rgmanagers = clustat.stream().flatMap(all -> all.nodes().stream()).filter(Clustat.Node::hasRgmanager)
				.map(Clustat.Node::name).collect(Collectors.toSet());
		suspended = answers.getOrDefault(Probe.MEMBERS, nothing).text().lines()
				.anyMatch(line -> line.startsWith("Flags:") && line.contains(" Error"));
		outsideFenceDomain = answers.containsKey(Probe.FENCING) && !answers.get(Probe.FENCING).isBrokenOff()
				&& !answers.get(Probe.FENCING).text().contains("member count");
		alerts = answers.getOrDefault(Probe.ALERTS, nothing).text().lines().toList();
		apply = ApplyReport.of(answers.getOrDefault(Probe.APPLY, nothing).text());
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof FailoverFacts facts && source.equals(facts.source);
	}

	@Override
	public int hashCode() {
		return source.hashCode();
	}
}
