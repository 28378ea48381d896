package org.clusterwright.status.readers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;

/** What "clustat -x" says. The words are those of clustat.c and rg_strings.c in rgmanager 3. */
public record Clustat(boolean hasQuorum, List<Node> nodes, List<Group> groups) {
	/** What clustat says when rgmanager runs but is blocked. The rest of that answer looks as if it did not run. */
	public static final String TIMED_OUT = "Timed out waiting for a response";

	public record Node(String name, boolean isMember, boolean hasRgmanager) {
	}

	/** A service or guest. It has an owner while it runs or changes. */
	public record Group(String id, String word, List<String> flags, Optional<String> owner) {
		public boolean isChanging() {
			return word.matches("starting|stopping|checking|recoverable|recovering|migrating");
		}

		public boolean isFrozen() {
			return flags.contains("frozen");
		}
	}

	/** Absent if it is cut off, or if rgmanager does not answer on the node: clustat then knows no services. */
	public static Optional<Clustat> read(String text) {
		return read(text, true);
	}

	/** Also where rgmanager does not answer, so that having no groups means nothing. Absent if it is cut off. */
	public static Optional<Clustat> readEvenWithoutServices(String text) {
		return read(text, false);
	}

	private static Optional<Clustat> read(String text, boolean needsServices) {
		if (!text.contains("</clustat>")) {
			return Optional.empty();
		}
		Map<String, List<Map<String, String>>> found = new HashMap<>();
		collect(new XmlParser().read(text).tree(), found);
		Function<String, Stream<Map<String, String>>> all = tag -> found.getOrDefault(tag, List.of()).stream();
		if (needsServices && all.apply("node").noneMatch(node -> is(node, "local") && is(node, "rgmanager"))) {
			return Optional.empty();
		}
		return Optional.of(new Clustat(all.apply("quorum").anyMatch(quorum -> is(quorum, "quorate")),
				all.apply("node").filter(node -> !is(node, "qdisk")).map(node -> new Node(node.getOrDefault("name", ""),
						is(node, "state"), is(node, "state") && is(node, "rgmanager"))).toList(),
				all.apply("group").map(Clustat::group).toList()));
	}

	/** Until a dead node is fenced, rgmanager lists its services as started. */
	public boolean isOnLostNode(Group group) {
		return nodes.stream().anyMatch(node -> !node.isMember() && group.owner().equals(Optional.of(node.name())));
	}

	public Set<String> frozen() {
		return groups.stream().filter(Group::isFrozen).map(Group::id).collect(Collectors.toSet());
	}

	private static Group group(Map<String, String> group) {
		String word = group.getOrDefault("state_str", "");
		return new Group(group.getOrDefault("name", ""), word,
				List.of(group.getOrDefault("flags_str", "").split("[ ,]+")),
				Optional.ofNullable(group.get("owner"))
						.filter(owner -> !owner.matches("none|") && !word.matches("stopped|disabled|failed")));
	}

	private static boolean is(Map<String, String> element, String attribute) {
		return "1".equals(element.get(attribute));
	}

	private static void collect(List<XmlTree> pieces, Map<String, List<Map<String, String>>> found) {
		for (XmlTree piece : pieces) {
			if (piece instanceof XmlTree.Element element) {
				Map<String, String> attributes = new HashMap<>();
				element.attributes().forEach(attribute -> attributes.put(attribute.name(), attribute.value()));
				found.computeIfAbsent(element.name(), _ -> new ArrayList<>()).add(attributes);
				collect(element.body(), found);
			}
		}
	}
}
