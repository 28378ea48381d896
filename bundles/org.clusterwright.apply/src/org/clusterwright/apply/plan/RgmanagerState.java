package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.status.ServiceState;
import org.clusterwright.status.readers.Clustat;

/** What clustat says of the services, by their IDs. */
record RgmanagerState(Map<String, ServiceState> services, Set<String> frozen) {
	/** Empty unless rgmanager has answered in full. */
	static Optional<RgmanagerState> read(String clustat) {
		return ServiceState.ofClustat(clustat).map(all -> new RgmanagerState(
				all.stream().collect(Collectors.toMap(ServiceState::name, one -> one, (first, _) -> first)),
				Clustat.read(clustat).orElseThrow().frozen()));
	}

	static Optional<RgmanagerState> of(SurveyedNode node) {
		return node.answer("clustat").ifKnown().flatMap(RgmanagerState::read);
	}

	static Optional<RgmanagerState> of(ClusterState state) {
		return state.nodes().stream().flatMap(node -> of(node).stream()).findFirst();
	}

	String word(String id) {
		return services.containsKey(id) ? services.get(id).word() : "unknown to rgmanager";
	}

	boolean runs(String id) {
		return word(id).equals("started");
	}

	boolean isDisabled(String id) {
		return word(id).equals("disabled");
	}

	boolean isStopped(String id) {
		return word(id).equals("stopped");
	}

	List<String> owners(String id) {
		return services.containsKey(id) ? services.get(id).nodes() : List.of();
	}

	List<String> changing() {
		return services.values().stream().filter(service -> service.phase() == ServiceState.Phase.MOVING)
				.map(ServiceState::shortName).sorted().toList();
	}
}
