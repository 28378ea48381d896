package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.emf.ecore.EObject;

/** One thing of a diagram, in the units of its scene; {@code element} is what of the design it shows. */
public sealed interface Shape {
	Optional<EObject> element();

	/** A point of a scene. */
	record Point(int x, int y) {
	}

	/** What a box stands for; renderers give each its colour, the text figure its brackets. */
	enum Kind {
		NODE, TITLE, DISK, DEVICE, PARTITION, MOUNT, SWAP, FREE, DRBD, BOND, LVM, PHYSICAL_VOLUME, VOLUME_GROUP, VOLUME, FILE_SYSTEM, GUEST, PORT,
		NETWORK, SWITCH, PLUG, NIC, ADDRESS, BMC, PDU, PSU, QUORUM_DEVICE, NOTE,
		// The constraints diagram: the frame around a group or clone, resources, and the tags of constraints.
		FRAME, GROUP, CLONE, PROMOTABLE, RESOURCE, ORDER, COLOCATION, SEPARATION, LOCATION,
		// A network as a bar, an address that moves on it, and the part of a physical volume that a volume takes.
		SUBNET, FLOATING_ADDRESS, EXTENTS,
		// The ground of one stack in the storage diagram, and the name above a line between nodes.
		STACK, LINE_LABEL,
		// The tag of an order that is part of a loop.
		LOOP
	}

	/** What is particular about a box: the thing normally is on another node (dotted), or it is a single point of failure. */
	enum Mark {
		NONE, ELSEWHERE, SINGLE_POINT
	}

	/**
	 * A box with a label of one line or several. {@code tip} says more of it, line by line.
	 */
	record Box(int x, int y, int width, int height, Kind kind, List<String> label, Mark mark, Optional<EObject> element, List<String> tip) implements Shape {
		public Box {
			Objects.requireNonNull(kind);
			Objects.requireNonNull(mark);
			Objects.requireNonNull(element);
			label = List.copyOf(label);
			tip = List.copyOf(tip);
		}

		public boolean contains(int px, int py) {
			return px >= x && px < x + width && py >= y && py < y + height;
		}

		public double centerX() {
			return x + width / 2.0;
		}

		public double centerY() {
			return y + height / 2.0;
		}

		public Box movedTo(int newX) {
			return new Box(newX, y, width, height, kind, label, mark, element, tip);
		}

		/** Whether it is drawn dotted: what is not here, and what is not used. */
		public boolean isDotted() {
			return mark == Mark.ELSEWHERE || kind == Kind.FREE;
		}

		/** A switch, PDU, quorum device or network: a bar below a row of nodes, its label at the left. */
		public boolean isBar() {
			return kind == Kind.SWITCH || kind == Kind.PDU || kind == Kind.QUORUM_DEVICE || kind == Kind.SUBNET;
		}

		/** Whether other boxes stand in it, so that it lies below the lines. */
		public boolean isFrame() {
			return kind == Kind.NODE || kind == Kind.FRAME || kind == Kind.STACK;
		}

		/** Whether it is the small label of a constraint. */
		public boolean isTag() {
			return kind == Kind.ORDER || kind == Kind.COLOCATION || kind == Kind.SEPARATION || kind == Kind.LOCATION
					|| kind == Kind.LOOP;
		}

		/** The label in one line. */
		public String text() {
			return String.join(" ", label);
		}
	}

	/** What a line stands for. */
	enum LinkKind {
		PART, REPLICATION, CABLE, STANDBY_CABLE, POWER, FENCE,
		// The arrows of the constraints diagram.
		MANDATORY, OPTIONAL, APART,
		// From a backing disk to its DRBD device.
		BACKING
	}

	/** A line along right angles. It begins and ends inside the boxes that it joins. */
	record Link(List<Point> points, LinkKind kind, Optional<EObject> element, List<String> tip) implements Shape {
		public Link {
			Objects.requireNonNull(kind);
			Objects.requireNonNull(element);
			points = List.copyOf(points);
			tip = List.copyOf(tip);
			if (points.size() < 2) {
				throw new IllegalArgumentException("a line has two ends");
			}
		}
	}
}
