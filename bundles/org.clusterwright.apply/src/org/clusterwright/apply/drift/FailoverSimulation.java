package org.clusterwright.apply.drift;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.status.readers.InService;

/** Asks Pacemaker's simulator which services would be down after a node fails. */
final class FailoverSimulation {
	private final Simulation simulation;
	private final CibElement cib;
	private final Optional<ClusterMonitor> now;
	/** The primitives of services. Fence devices, and clones that only serve others, count through what needs them. */
	private final List<CibElement> primitives;

	FailoverSimulation(Draft draft, LiveCib live, Shells shells, SurveyedNode speaker) {
		simulation = new Simulation(shells, speaker.name(), live::serviceName);
		cib = live.withoutOwnHolds();
		now = speaker.monitor();
		Set<String> services = draft.cluster().services().all().stream()
				.flatMap(service -> CibTree.resourceIds(draft.cluster(), service).stream()).collect(Collectors.toSet());
		primitives = cib.configuration().section("resources").all("primitive").filter(p -> !p.isFenceDevice())
				.filter(p -> !p.topResource().tag().matches("clone|master")
						|| services.contains(p.topResource().id())).toList();
	}

	/** The nodes that serve something now. */
	Set<String> hosts() {
		return now.stream().flatMap(monitor -> primitives.stream().map(CibElement::id)
				.filter(monitor.inService()::contains).flatMap(id -> (monitor.promoted(id).isEmpty()
						? monitor.running().getOrDefault(id, List.of()) : monitor.promoted(id)).stream()))
				.collect(Collectors.toCollection(TreeSet::new));
	}

	/** The IDs of the primitives that serve nowhere once these holds have ended, and that node has failed. */
	Set<String> down(Collection<Hold> ended, Optional<String> failed) throws IOException {
		CibElement input = CibEdits.without(cib, ended);
		ended.stream().filter(hold -> hold.kind() == Hold.Kind.STANDBY || hold.kind() == Hold.Kind.BAN)
				.forEach(hold -> CibEdits.addAgentsAttributes(input, hold.kind() == Hold.Kind.BAN ? hold.setting()
						: hold.subject()));
		Simulation.Outcome outcome = simulation.of(input,
				failed.stream().flatMap(node -> Stream.of("--node-fail", node)).toArray(String[]::new));
		Set<String> serving = InService.primitives(outcome.monitor().report(), failed.map(Set::of).orElse(Set.of()));
		return primitives.stream().map(CibElement::id).filter(id -> !serving.contains(id))
				.collect(Collectors.toCollection(HashSet::new));
	}
}
