package org.clusterwright.apply.cib;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The usual ID of an operation ends with its interval, and that of a constraint with its score or kind. An edit of
 * that value would replace the element, which loses its place, its comments and the name that scripts know it by.
 */
public final class LiveIds {
	private LiveIds() {
	}

	/** A copy of a design's CIB in which such elements have the IDs of their live counterparts. */
	public static CibElement keptIn(CibElement design, CibElement live) {
		CibElement result = design.copy();
		Map<String, CibElement> ownIds = result.configuration().byId();
		Map<String, CibElement> liveIds = live.configuration().byId();
		Set<String> referenced = result.all().stream()
				.flatMap(element -> Stream.of(element.get("id-ref"), element.get("reference")))
				.collect(Collectors.toSet());
		Map<List<String>, List<String>> unclaimed = new HashMap<>();
		candidates(live).filter(old -> !ownIds.containsKey(old.id()))
				.forEach(old -> unclaimed.computeIfAbsent(subject(old), _ -> new ArrayList<>()).add(old.id()));
		candidates(result).filter(own -> !liveIds.containsKey(own.id()) && !referenced.contains(own.id()))
				.forEach(own -> stem(own).ifPresent(stem -> {
					List<String> ids = unclaimed.getOrDefault(subject(own), List.of());
					ids.stream().filter(id -> id.startsWith(stem)).findFirst().filter(ids::remove)
							.ifPresent(id -> rename(own, id));
				}));
		return result;
	}

	private static Stream<CibElement> candidates(CibElement cib) {
		return cib.configuration().all().stream()
				.filter(element -> element.tag().matches("op|rsc_(location|colocation|order)"));
	}

	private static List<String> subject(CibElement element) {
		return Stream.concat(Stream.of(element.tag(), element.parent().parent().id()),
				Stream.of("name", "role", "rsc", "rsc-pattern", "with-rsc", "node", "first", "then").map(element::get))
				.toList();
	}

	/** The ID without the value at its end. pcs calls an order that states no kind mandatory. */
	private static Optional<String> stem(CibElement element) {
		String id = element.id();
		return Stream.of(element.get("interval"), element.get("score"), element.get("kind"), "mandatory")
				.filter(value -> !value.isEmpty() && id.endsWith("-" + value)).findFirst()
				.map(value -> id.substring(0, id.length() - value.length()));
	}

	private static void rename(CibElement element, String id) {
		String old = element.id();
		element.all().stream().filter(part -> part.hasOwnId() && part.id().startsWith(old))
				.forEach(part -> part.set("id", id + part.id().substring(old.length())));
	}
}
