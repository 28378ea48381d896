package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.effective.EffectiveNode;

/** A node of the storage diagram at its place. */
record StorageFrame(EffectiveNode node, NodeStorageLayout layout, Box frame, boolean isMirrored) {
	/** The top and height of the node's name in its frame. */
	static final int TITLE_TOP = 3;
	static final int TITLE_HEIGHT = 32;

	static Labeled name(EffectiveNode node, Kind kind) {
		return Labeled.of(kind, node.design(), Mark.NONE, List.of(node.hostName().value()), node.name().value());
	}

	int right() {
		return frame.x() + frame.width();
	}

	Box box(StoragePart part) {
		return placed(layout.boxes().get(part));
	}

	/** Where a line to other nodes leaves a box. */
	Point exit(Box box) {
		return new Point(isMirrored ? box.x() : box.x() + box.width(), (int) box.centerY());
	}

	/** The replication link, opposite the name. */
	Box port(Labeled port) {
		int width = NodeStorageLayout.width(port);
		return placed(port.at(frame.width() - NodeStorageLayout.MARGIN - width,
				TITLE_TOP + (TITLE_HEIGHT - NodeStorageLayout.BOX) / 2, width, NodeStorageLayout.BOX));
	}

	void draw(List<Shape> shapes, StoragePaths paths) {
		Labeled title = name(node, Kind.TITLE);
		shapes.add(frame);
		shapes.add(placed(title.at(NodeStorageLayout.MARGIN, TITLE_TOP, TextWidth.of(title), TITLE_HEIGHT)));
		if (layout.boxes().isEmpty()) {
			Labeled note = Labeled.note("The design describes no disks.", node.design(), Mark.NONE);
			shapes.add(placed(note.at(NodeStorageLayout.MARGIN, NodeStorageLayout.HEADER, TextWidth.of(note),
					NodeStorageLayout.BOX)));
		}
		layout.stacks().forEach(stack -> shapes.add(placed(stack)));
		Map<String, List<StoragePart>> named = layout.boxes().keySet().stream()
				.collect(Collectors.groupingBy(StoragePart::name));
		for (StoragePart part : layout.boxes().keySet()) {
			Box box = box(part);
			shapes.add(box);
			paths.add(part.key(), box);
			part.users().forEach(user -> paths.need(box(user), box));
			part.members().forEach(member -> paths.need(box, box(member)));
			named.get(part.name()).stream().filter(other -> continuesAt(part, other))
					.forEach(other -> paths.need(box, box(other)));
			layout.route(part).ifPresent(route -> {
				Link link = new Link(route.stream().map(this::placed).toList(),
						part.kind() == Kind.DRBD ? LinkKind.BACKING : LinkKind.PART, box.element(), List.of());
				shapes.add(link);
				paths.need(box, link);
			});
		}
	}

	/** A group is drawn on each of its physical volumes, and a member of an array also on its own disk. */
	private static boolean continuesAt(StoragePart part, StoragePart namesake) {
		return switch (part.kind()) {
			case VOLUME_GROUP -> namesake.key().equals(part.key());
			case DISK, DEVICE -> namesake.kind() != Kind.DISK && part.name().startsWith("/dev/");
			default -> false;
		};
	}

	private Point placed(Point point) {
		return new Point(isMirrored ? right() - point.x() : frame.x() + point.x(), frame.y() + point.y());
	}

	private Box placed(Box box) {
		Point corner = placed(new Point(isMirrored ? box.x() + box.width() : box.x(), box.y()));
		return new Box(corner.x(), corner.y(), box.width(), box.height(), box.kind(), box.label(), box.mark(),
				box.element(), box.tip());
	}
}
