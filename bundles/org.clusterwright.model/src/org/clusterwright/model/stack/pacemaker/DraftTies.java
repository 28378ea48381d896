package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.config.ConfigElement;

/** What runs with what in a CIB under construction, with the statements in Pacemaker's words. */
final class DraftTies {

	private final Map<String, ConfigElement> tops = new HashMap<>();
	private final Map<String, List<String>> generated = new HashMap<>();
	private final Map<String, Set<String>> bans = new HashMap<>();
	private final List<ConfigElement> written;

	DraftTies(CibDraft cib, Optional<StatedCib> stated) {
		written = stated.map(StatedCib::constraints).orElse(List.of());
		cib.resources.children().forEach(top -> tops.put(top.id(), top));
		stated.ifPresent(statements -> statements.resources().forEach(top -> tops.put(top.id(), top)));
		Stream.concat(cib.constraints.children().stream(), written.stream()).filter(DraftTies::isBan)
				.forEach(ban -> bans.computeIfAbsent(value(ban, "rsc"), _ -> new HashSet<>()).add(value(ban, "node")));
		for (ConfigElement colocation : cib.constraints.children("rsc_colocation")) {
			if (has(colocation, "score", "INFINITY")) {
				generated.computeIfAbsent(value(colocation, "rsc"), _ -> new ArrayList<>())
						.add(value(colocation, "with-rsc"));
			}
		}
	}

	Optional<ConfigElement> top(String id) {
		return Optional.ofNullable(tops.get(id));
	}

	/** The constraints that the design states. */
	List<ConfigElement> written() {
		return written;
	}

	/** What a resource must run with by the generated constraints, directly or not. */
	Set<String> primaries(String id) {
		return primaries(id, _ -> true);
	}

	/** @param passes whether to look beyond a primary */
	Set<String> primaries(String id, Predicate<String> passes) {
		Set<String> found = new LinkedHashSet<>();
		List<String> open = new ArrayList<>(List.of(id));
		while (!open.isEmpty()) {
			for (String primary : generated.getOrDefault(open.removeLast(), List.of())) {
				if (found.add(primary) && passes.test(primary)) {
					open.add(primary);
				}
			}
		}
		return found;
	}

	/** Those that any of these resources must avoid. */
	Set<String> bannedNodes(Set<String> resources) {
		Set<String> banned = new HashSet<>();
		resources.forEach(id -> banned.addAll(bans.getOrDefault(id, Set.of())));
		return banned;
	}

	static boolean isBan(ConfigElement constraint) {
		return constraint.value("node").isPresent() && has(constraint, "score", "-INFINITY");
	}

	boolean isWritten(String dependent, String primary) {
		return written.stream().anyMatch(one -> has(one, "rsc", dependent) && has(one, "with-rsc", primary));
	}

	static boolean hasInASet(ConfigElement constraint, String id) {
		return constraint.all().anyMatch(part -> part.tag().equals("resource_ref") && part.id().equals(id));
	}

	static String value(ConfigElement element, String name) {
		return element.value(name).orElse("");
	}

	static boolean has(ConfigElement element, String name, String value) {
		return value(element, name).equals(value);
	}
}
