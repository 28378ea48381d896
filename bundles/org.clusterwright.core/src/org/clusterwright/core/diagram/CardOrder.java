package org.clusterwright.core.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sorts what depends on other things after them. */
final class CardOrder {
	private CardOrder() {
	}

	/**
	 * Each item comes as soon as possible after the items that it needs, so that related ones stay together. Where
	 * items need each other, the one that is reached first comes last.
	 */
	static <T> List<T> of(List<T> items, Function<T, List<T>> needs) {
		Set<T> needed = items.stream().flatMap(item -> needs.apply(item).stream()).collect(Collectors.toSet());
		List<T> sorted = new ArrayList<>();
		Set<T> seen = new HashSet<>();
		// Without recursion, because a chain can be longer than the stack is deep.
		Deque<Map.Entry<T, Iterator<T>>> path = new ArrayDeque<>();
		for (T last : Stream.concat(items.stream().filter(item -> !needed.contains(item)), items.stream()).toList()) {
			if (seen.add(last)) {
				path.push(Map.entry(last, needs.apply(last).iterator()));
			}
			while (!path.isEmpty()) {
				if (!path.peek().getValue().hasNext()) {
					sorted.add(path.pop().getKey());
					continue;
				}
				T next = path.peek().getValue().next();
				if (seen.add(next)) {
					path.push(Map.entry(next, needs.apply(next).iterator()));
				}
			}
		}
		return sorted;
	}

	/** Whether an item is another one or needs it, directly or not. */
	static <T> boolean reaches(T item, T other, Function<T, List<T>> needs) {
		Set<T> seen = new HashSet<>(List.of(item));
		Deque<T> open = new ArrayDeque<>(seen);
		while (!open.isEmpty() && !seen.contains(other)) {
			for (T needed : needs.apply(open.remove())) {
				if (seen.add(needed)) {
					open.add(needed);
				}
			}
		}
		return seen.contains(other);
	}

	/** The items that are connected with each other, each group in the given order. */
	static <T> Collection<List<T>> connected(List<T> items, Function<T, List<T>> needs) {
		Map<T, List<T>> neighbors = new HashMap<>();
		items.forEach(item -> needs.apply(item).forEach(other -> {
			neighbors.computeIfAbsent(item, _ -> new ArrayList<>()).add(other);
			neighbors.computeIfAbsent(other, _ -> new ArrayList<>()).add(item);
		}));
		Map<T, T> firsts = new HashMap<>();
		Map<T, List<T>> groups = new LinkedHashMap<>();
		for (T item : items) {
			Deque<T> open = new ArrayDeque<>(List.of(item));
			while (!open.isEmpty()) {
				T next = open.remove();
				if (firsts.putIfAbsent(next, item) == null) {
					open.addAll(neighbors.getOrDefault(next, List.of()));
				}
			}
			groups.computeIfAbsent(firsts.get(item), _ -> new ArrayList<>()).add(item);
		}
		return groups.values();
	}
}
