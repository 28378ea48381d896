package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;

/**
 * The places of one node's storage, from the corner of its frame. Each device is an outline. A DRBD device stands at
 * the right edge, in the row of its backing disk, and what it holds runs back to the left below it. So nothing is ever
 * to the right of a DRBD device or a shared disk, and its line to the other nodes crosses no box.
 */
final class NodeStorageLayout {
	/** The height of a box with one line. */
	static final int BOX = 20;
	/** Between the frame and what it holds. */
	static final int MARGIN = 7;
	/** The height of the row with the node's name. */
	static final int HEADER = 36;
	private static final int LABEL_PADDING = 5;
	private static final int STACK_PADDING = 5;
	private static final int ROW_GAP = 4;
	private static final int STACK_GAP = 7;
	private static final int LINK = 8;
	private static final int BACKING_LINK = 28;
	private static final int TRUNK = 6;
	private static final int INDENT = 16;
	/** A node may get this much wider to keep its plain partitions in one row. */
	private static final double WIDER = 1.15;

	private final Map<StoragePart, Box> boxes = new LinkedHashMap<>();
	private final Map<StoragePart, List<Point>> routes = new HashMap<>();
	private final List<Box> stacks = new ArrayList<>();
	private final int right;
	private int bottom = HEADER;

	/** @param width at least {@link #leastWidth} */
	NodeStorageLayout(List<StoragePart> devices, int width) {
		right = width - MARGIN;
		for (StoragePart device : devices) {
			// The label of a line to another node needs room below the replication network.
			int first = device.isShared() || isReplicated(device) ? STACK_GAP : 0;
			bottom += boxes.isEmpty() ? first : 2 * STACK_GAP;
			device(device, MARGIN + inset(device));
		}
		bottom += devices.isEmpty() ? BOX : 0;
	}

	static int leastWidth(List<StoragePart> devices) {
		int least = devices.stream().mapToInt(device -> inset(device) + need(device)).max().orElse(0);
		return 2 * MARGIN + devices.stream()
				.mapToInt(device -> INDENT - STACK_GAP + device.users().stream().takeWhile(NodeStorageLayout::isPlain)
						.mapToInt(part -> plainWidth(part) + STACK_GAP).sum())
				.filter(row -> row <= WIDER * least).reduce(least, Math::max);
	}

	static int width(Labeled box) {
		return TextWidth.of(box) + 2 * LABEL_PADDING;
	}

	int height() {
		return bottom + MARGIN;
	}

	Map<StoragePart, Box> boxes() {
		return boxes;
	}

	/** The line to a part from what it is stored on. Parts that touch have none. */
	Optional<List<Point>> route(StoragePart part) {
		return Optional.ofNullable(routes.get(part));
	}

	/** The grounds that set the stacks apart. */
	List<Box> stacks() {
		return stacks;
	}

	private static boolean isReplicated(StoragePart part) {
		return part.isBackingDisk() || part.kind() == Kind.DRBD;
	}

	private static int inset(StoragePart device) {
		return isReplicated(device) ? STACK_PADDING : 0;
	}

	/** Whether its users are listed below it. */
	private static boolean isOutline(StoragePart part) {
		return !isReplicated(part)
				&& (part.kind() == Kind.DEVICE || part.holds(Kind.DRBD) || part.holds(Kind.VOLUME_GROUP));
	}

	/** Whether its only user continues the outline, and so stands directly below it. */
	private static boolean isChained(StoragePart part) {
		return part.users().size() == 1 && isOutline(part.users().getFirst());
	}

	/** Free space, or a partition with at most a mount point. Several of these share a row. */
	private static boolean isPlain(StoragePart part) {
		return part.kind() == Kind.FREE
				|| part.kind() == Kind.PARTITION && !isReplicated(part) && !isOutline(part) && !part.holds(Kind.GUEST);
	}

	private static int plainWidth(StoragePart part) {
		return width(part.box()) + widest(part.users());
	}

	private static int widest(List<StoragePart> parts) {
		return parts.stream().mapToInt(part -> width(part.box())).max().orElse(0);
	}

	private static List<StoragePart> usersOf(List<StoragePart> parts) {
		return parts.stream().flatMap(part -> part.users().stream()).toList();
	}

	/** The width of a part with all that it holds. */
	private static int need(StoragePart part) {
		int own = Math.max(width(part.box()), widest(part.members()));
		if (isReplicated(part)) {
			StoragePart replica = part.isBackingDisk() ? part.users().getFirst() : part;
			int row = replica == part ? own : own + BACKING_LINK + width(replica.box());
			return Math.max(row, branchWidth(replica.users())) + STACK_PADDING;
		}
		int indent = isChained(part) ? 0 : INDENT;
		return isOutline(part) ? part.users().stream().mapToInt(user -> indent + need(user)).reduce(own, Math::max)
				: branchWidth(List.of(part)) + STACK_PADDING;
	}

	private static int branchWidth(List<StoragePart> column) {
		return column.isEmpty() ? -LINK : widest(column) + LINK + branchWidth(usersOf(column));
	}

	private static int ownHeight(StoragePart part) {
		return BOX + (part.box().label().size() - 1) * (ShapeStyle.LINE_HEIGHT - 1);
	}

	private static int branchHeight(StoragePart part) {
		return Math.max(ownHeight(part), usersHeight(part));
	}

	private static int usersHeight(StoragePart part) {
		return part.users().stream().mapToInt(user -> branchHeight(user) + ROW_GAP).sum() - ROW_GAP;
	}

	/** The disks of an array touch, as in a shelf. It is beside the device if that row is free, otherwise above. */
	private void device(StoragePart device, int x) {
		List<StoragePart> members = device.members();
		int each = widest(members);
		int end = x + width(device.box());
		if (members.isEmpty()) {
			place(device, x);
			return;
		}
		boolean isBeside = isOutline(device) && !device.isShared() && end + LINK + members.size() * each <= right;
		int left = isBeside ? end + LINK : x;
		int columns = (right - left) / each;
		int top = bottom;
		for (int i = 0; i < members.size(); i++) {
			put(members.get(i), left + i % columns * each, top + i / columns * BOX, each, BOX);
		}
		int shelf = bottom;
		bottom = isBeside ? top : bottom + LINK;
		Box box = place(device, x);
		routes.put(device, isBeside ? across(left, end, box) : down(x + INDENT, shelf, box));
	}

	/** Places a part and all that it holds below what is there. */
	private Box place(StoragePart part, int x) {
		int top = bottom;
		if (isOutline(part)) {
			outline(part, put(part, x, top, width(part.box()), ownHeight(part)));
		} else if (isReplicated(part)) {
			replicated(part, x, top + STACK_PADDING);
			endStack(x, top);
		} else if (part.kind() == Kind.VOLUME_GROUP) {
			branch(part, List.of(part), x, top + STACK_PADDING, 1);
			endStack(x, top);
		} else {
			branch(part, List.of(part), x, top, 1);
		}
		return boxes.get(part);
	}

	private void endStack(int x, int top) {
		bottom += STACK_PADDING;
		stacks.add(Labeled.of(Kind.STACK, null, Mark.NONE, List.of()).at(x - STACK_PADDING, top,
				right - x + STACK_PADDING, bottom - top));
	}

	private void outline(StoragePart part, Box box) {
		Point start = new Point(box.x() + TRUNK, box.y() + box.height());
		int left = box.x() + INDENT;
		int next = right;
		for (StoragePart user : part.users()) {
			if (isChained(part)) {
				bottom += LINK;
				routes.put(user, down(left, start.y(), place(user, box.x())));
			} else if (isPlain(user) && next + plainWidth(user) <= right) {
				Box placed = plain(user, next, bottom - BOX);
				int above = placed.y() - STACK_PADDING;
				routes.put(user, List.of(start, new Point(start.x(), above), new Point(next + INDENT, above),
						new Point(next + INDENT, placed.y())));
			} else {
				bottom += isPlain(user) ? 2 * STACK_PADDING : STACK_GAP;
				Box placed = isPlain(user) ? plain(user, left, bottom) : place(user, left);
				int y = (int) placed.centerY();
				routes.put(user, List.of(start, new Point(start.x(), y), new Point(placed.x(), y)));
			}
			next = isPlain(user) ? boxes.get(user).x() + plainWidth(user) + STACK_GAP : right;
		}
	}

	private Box plain(StoragePart part, int x, int y) {
		Box box = put(part, x, y, width(part.box()), BOX);
		part.users().forEach(use -> put(use, x + box.width(), y, width(use.box()), BOX));
		return box;
	}

	private void replicated(StoragePart part, int x, int y) {
		StoragePart replica = part.isBackingDisk() ? part.users().getFirst() : part;
		int end = right - STACK_PADDING;
		int width = width(replica.box());
		Box device = put(replica, end - width, y, width, BOX);
		if (replica != part) {
			routes.put(replica, across(x + put(part, x, y, width(part.box()), BOX).width(), device.x(), device));
		}
		// It has at most one user.
		for (StoragePart user : replica.users()) {
			int wide = Math.max(width, width(user.box()));
			Box box = user.users().isEmpty() ? put(user, end - wide, bottom + LINK, wide, ownHeight(user))
					: branch(user, List.of(user), end, bottom + LINK, -1);
			routes.put(user, down(end - Math.min(width, box.width()) / 2, y + BOX, box));
		}
	}

	/**
	 * Places a part with its users beside it. It is as high as all of them, so each line is straight.
	 *
	 * @param column the parts that share its width
	 * @param direction 1 to run to the right of {@code x}, -1 to the left
	 */
	private Box branch(StoragePart part, List<StoragePart> column, int x, int y, int direction) {
		int width = widest(column);
		int end = x + direction * width;
		Box box = put(part, Math.min(x, end), y, width, branchHeight(part));
		int top = y + (box.height() - usersHeight(part)) / 2;
		List<StoragePart> nextColumn = usersOf(column);
		for (StoragePart user : part.users()) {
			Box placed = branch(user, nextColumn, end + direction * LINK, top, direction);
			routes.put(user, across(end, end + direction * LINK, placed));
			top += placed.height() + ROW_GAP;
		}
		return box;
	}

	private static List<Point> across(int from, int to, Box row) {
		return List.of(new Point(from, (int) row.centerY()), new Point(to, (int) row.centerY()));
	}

	private static List<Point> down(int x, int from, Box to) {
		return List.of(new Point(x, from), new Point(x, to.y()));
	}

	private Box put(StoragePart part, int x, int y, int width, int height) {
		Box box = part.box().at(x, y, width, height);
		boxes.put(part, box);
		bottom = Math.max(bottom, y + height);
		return box;
	}
}
