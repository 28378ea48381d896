package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.design.Named;
import org.eclipse.emf.ecore.EObject;

/** A line between nodes: it joins the copies of a DRBD device, or the boxes of a shared disk. */
record PeerLine(List<End> ends) {
	private static final int MOST_NAMED = 2;

	/** {@code node} counts the nodes that are shown; {@code y} is the part's place in its frame. */
	record End(int node, StoragePart part, int y) {
	}

	static List<PeerLine> of(List<NodeStorageLayout> layouts) {
		Map<StoragePart.Key, List<End>> ends = new LinkedHashMap<>();
		IntStream.range(0, layouts.size()).forEach(node -> layouts.get(node).boxes().forEach((part, box) -> {
			if (part.kind() == Kind.DRBD || part.isShared()) {
				ends.computeIfAbsent(part.key(), _ -> new ArrayList<>()).add(new End(node, part, box.y()));
			}
		}));
		return ends.values().stream().map(PeerLine::new).toList();
	}

	/** Whether it runs straight between two nodes that stand side by side. */
	boolean isLevel() {
		return ends.size() == 2 && ends.getFirst().y() == ends.getLast().y();
	}

	/** The part of it at some nodes; {@code to} is exclusive. */
	PeerLine within(int from, int to) {
		return new PeerLine(ends.stream().filter(end -> end.node() >= from && end.node() < to).toList());
	}

	/**
	 * @param networks  those that the label is to name
	 * @param unreached the nodes that have a copy to which the line is not drawn
	 */
	Labeled label(List<String> networks, List<String> unreached) {
		StoragePart part = ends.getFirst().part();
		EObject element = part.box().element().orElseThrow();
		String name = part.isShared() ? "shared disk" : "DRBD " + ((Named) element).getName();
		if (!networks.isEmpty()) {
			name += " over " + String.join(", ", networks);
		}
		String to = unreached.size() > MOST_NAMED ? unreached.size() + " more nodes" : String.join(", ", unreached);
		return Labeled.of(Kind.LINE_LABEL, element, Mark.NONE, List.of(part.name()),
				unreached.isEmpty() ? name : name + " to " + to);
	}

	Link link(List<Point> points) {
		StoragePart part = ends.getFirst().part();
		return new Link(points.stream().distinct().toList(), part.isShared() ? LinkKind.PART : LinkKind.REPLICATION,
				part.box().element(), List.of());
	}
}
