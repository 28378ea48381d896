package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.design.Named;
import org.eclipse.emf.ecore.EObject;

/**
 * Joins the two copies of each DRBD resource in the storage diagram of a pair of nodes. The lines cross others, which
 * the text figure cannot show. Larger clusters have theirs below the nodes.
 *
 * @deprecated {@link StorageDiagram} has these lines
 */
@Deprecated
public final class ReplicaLines {
	/** Clear of the line from the partition, which reaches the same side of the box. */
	private static final int BELOW = 5;
	private static final int LANE = 10;

	private ReplicaLines() {
	}

	/** Returns any other diagram as it is. */
	@Deprecated
	public static Scene addTo(Scene scene) {
		List<Box> nodes = boxes(scene, Kind.NODE).toList();
		Optional<Box> network = boxes(scene, Kind.NETWORK).findFirst();
		if (!scene.onGrid() || nodes.size() != 2 || network.isEmpty()) {
			return scene;
		}
		List<Shape> shapes = new ArrayList<>(scene.shapes());
		boolean isUpright = nodes.getFirst().y() != nodes.getLast().y();
		int lane = network.get().x() + network.get().width();
		for (EObject resource : boxes(scene, Kind.DRBD).flatMap(box -> box.element().stream()).distinct().toList()) {
			List<Box> copies = nodes.stream().flatMap(node -> boxes(scene, Kind.DRBD)
					.filter(box -> box.element().orElse(null) == resource && node.contains(box.x(), box.y())).limit(1))
					.toList();
			if (copies.size() == 2) {
				lane += LANE;
				Box label = label(copies.getFirst(), network.get());
				Point from = end(copies.getFirst());
				Point to = end(copies.getLast());
				int bend = isUpright ? lane : (int) label.centerX();
				List<Point> points = Stream.of(from, new Point(bend, from.y()), new Point(bend, to.y()), to).distinct()
						.toList();
				shapes.add(new Link(points, LinkKind.REPLICATION, label.element(), label.tip()));
				shapes.add(label);
			}
		}
		return new Scene(scene.title(), Math.max(scene.width(), isUpright ? lane : 0), scene.height(), true, shapes);
	}

	private static Stream<Box> boxes(Scene scene, Kind kind) {
		return scene.boxes().stream().filter(box -> box.kind() == kind);
	}

	private static Point end(Box copy) {
		return new Point((int) copy.centerX(), Grid.middle(0, Grid.textRow(copy)).y() + BELOW);
	}

	/** Above the network's box, and as wide. */
	private static Box label(Box copy, Box network) {
		String name = String.valueOf(((Named) copy.element().orElseThrow()).getName());
		int letters = network.width() / Grid.COLUMN;
		String text = name.length() <= letters ? name : "\u2026" + name.substring(name.length() - letters + 1);
		return new Box(network.x(), copy.y() + BELOW, network.width(), copy.height(), Kind.BOND, List.of(text),
				Mark.NONE, copy.element(), List.of("DRBD resource " + name));
	}
}
