package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.constraints.CibResource;

/** Sorts resources so that each comes after those that it needs. */
final class Precedence {
	private final Map<CibResource, List<CibResource>> later = new LinkedHashMap<>();
	private final Map<CibResource, Integer> needs = new HashMap<>();

	void add(CibResource resource) {
		if (needs.putIfAbsent(resource, 0) == null) {
			later.put(resource, new ArrayList<>());
		}
	}

	void add(CibResource first, CibResource then) {
		add(first);
		add(then);
		later.get(first).add(then);
		needs.put(then, needs.get(then) + 1);
	}

	/** Absent if there is a loop. */
	Optional<List<CibResource>> sorted() {
		Map<CibResource, Integer> left = new HashMap<>(needs);
		List<CibResource> sorted = new ArrayList<>();
		for (CibResource resource : later.keySet()) {
			if (left.get(resource) == 0) {
				sorted.add(resource);
			}
		}
		for (int i = 0; i < sorted.size(); i++) {
			for (CibResource then : later.get(sorted.get(i))) {
				left.put(then, left.get(then) - 1);
				if (left.get(then) == 0) {
					sorted.add(then);
				}
			}
		}
		return sorted.size() == later.size() ? Optional.of(sorted) : Optional.empty();
	}
}
