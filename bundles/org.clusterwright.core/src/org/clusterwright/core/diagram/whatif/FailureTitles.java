package org.clusterwright.core.diagram.whatif;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.model.failure.Part;

/** Failures in the words of their timelines. */
public final class FailureTitles {
	private FailureTitles() {
	}

	/** For parts that fail together: "node1 hangs and pdu2 fails". */
	public static String of(List<Part> parts) {
		return parts.stream().map(Part::failure).collect(Collectors.joining(" and "));
	}

	/** Names the first of several cases, once for all nodes if it is the same on each, and counts the rest. */
	static String ofRow(List<List<Part>> cases, int nodes) {
		List<Part> first = cases.getFirst();
		String general = onAnyNode(first.getFirst());
		boolean isOnAll = first.size() == 1 && nodes > 1
				&& cases.stream().filter(parts -> onAnyNode(parts.getFirst()).equals(general)).count() == nodes;
		int more = cases.size() - (isOnAll ? nodes : 1);
		String title = isOnAll ? general + of(first).substring(first.getFirst().title().length()) : of(first);
		return title + (more > 0 ? " (" + more + " more)" : "");
	}

	/** The title of a node's part ends in the node's name. */
	private static String onAnyNode(Part part) {
		String title = part.title();
		return part.node().map(node -> node.name().value()).filter(title::endsWith)
				.map(name -> title.substring(0, title.length() - name.length()) + "any node").orElse(title);
	}
}
