package org.clusterwright.status;

import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.why.Explainer;
import org.clusterwright.status.readers.Clustat;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.ExplainedCib;
import org.clusterwright.status.readers.FeatureSet;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.status.readers.VoteCount;

/** What a node has said that bears on failover. Only this package reads it. */
public final class FailoverFacts {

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
	/** The lines of {@code replica_states}. */
	final List<String> replicas;
	final ApplyReport apply;
	final Optional<SbdState> sbd;
	/** Of the Pacemaker that is installed; told only while that does not run. */
	final Optional<FeatureSet> featureSet;

	private final List<Answer> source;
	private Optional<FenceSetup> fencing = Optional.empty();
	private Optional<Explainer> explainer = Optional.empty();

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
		sbd = SbdState.read(answers.getOrDefault(Probe.FENCING, nothing).text());
		alerts = new NodeMask().hide(answers.getOrDefault(Probe.ALERTS, nothing).text()).lines().toList();
		replicas = services.lines().filter(line -> line.startsWith("replica ")).toList();
		apply = ApplyReport.of(answers.getOrDefault(Probe.APPLY, nothing).text());
		featureSet = FeatureSet.read(answers.getOrDefault(Probe.SYSTEM, nothing).text());
	}

	/** Names the failures and an operator's bans, which may stand in for one. A repeated failure keeps its name. */
	static Set<String> failures(List<NodeState> nodes) {
		Set<String> names = new HashSet<>();
		for (NodeState node : nodes) {
			node.facts().failover().monitor.map(MonitorReport::source).ifPresent(report -> {
				report.failures().forEach(one -> names.add(one.task() + " " + one.resource() + " " + one.node()));
				report.bans().stream().map(CrmMon.Ban::id).filter(id -> id.startsWith("cli-ban-")).forEach(names::add);
			});
		}
		return names;
	}

	synchronized Optional<FenceSetup> fencing() {
		fencing = fencing.or(() -> death.map(SimulatedDeath::cib)
				.flatMap(cib -> FenceSetup.of(cib.substring(cib.indexOf('\n') + 1))));
		return fencing;
	}

	/** The CIB is read only when somebody asks why. */
	synchronized Optional<Explainer> explainer(UnaryOperator<String> called) {
		explainer = explainer.or(() -> death.map(known -> known.cib().split("\n", 2))
				.filter(parts -> parts.length == 2 && parts[0].matches("[+-](0[0-9]|1[0-4])[0-5][0-9]"))
				.flatMap(parts -> ExplainedCib.read(parts[1], ZoneOffset.of(parts[0]), called)));
		return explainer;
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof FailoverFacts facts && source.equals(facts.source)
				&& featureSet.equals(facts.featureSet);
	}

	@Override
	public int hashCode() {
		return source.hashCode();
	}
}
