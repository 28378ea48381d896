package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Several nodes on each side have lost those on the other, and both sides have logged it. */
record Split(List<String> one, List<String> other) {
	static Optional<Split> of(List<Outage> together) {
		Map<String, List<String>> lost = new TreeMap<>();
		together.stream().filter(outage -> outage.has(Outage.LOSS)).sorted(Comparator.comparing(outage -> outage.node))
				.forEach(outage -> outage.observers()
						.forEach(host -> lost.computeIfAbsent(host, _ -> new ArrayList<>()).add(outage.node)));
		lost.values().removeIf(nodes -> nodes.size() < 2);
		return lost.keySet().stream().flatMap(host -> lost.get(host).stream().filter(lost::containsKey)
				.filter(peer -> lost.get(peer).contains(host) && Collections.disjoint(lost.get(peer), lost.get(host)))
				.map(peer -> new Split(lost.get(peer), lost.get(host)))).findFirst();
	}

	boolean has(Outage outage) {
		return one.contains(outage.node) || other.contains(outage.node) || NodeNames.isOnlyId(outage.node);
	}
}
