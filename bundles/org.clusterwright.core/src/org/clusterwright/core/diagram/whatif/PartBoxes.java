package org.clusterwright.core.diagram.whatif;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.eclipse.emf.ecore.EObject;

/** Which parts the boxes of a diagram stand for. */
public final class PartBoxes {
	private final List<Box> frames;

	public PartBoxes(Scene scene) {
		frames = scene.boxes().stream().filter(b -> b.kind() == Kind.NODE).toList();
	}

	/** What can fail at a box, the most obvious first. {@code cluster} must be of the model that the diagram was drawn from. */
	public List<Part> at(Box box, EffectiveCluster cluster) {
		Parts parts = Parts.of(cluster);
		Optional<String> node = node(box);
		Stream<Part> found = box.element().filter(e -> box.kind() != Kind.NOTE).stream().flatMap(element -> switch (element) {
			case Bond bond -> cluster.networks().on(bond).stream().flatMap(n -> parts.at(n.design()).stream());
			case Node machine -> Stream.concat(parts.at(machine).stream(),
					cluster.node(machine).flatMap(cluster.hypervisors()::of).map(parts::of).stream());
			case Partition partition -> parts.at(partition.eContainer()).stream();
			case Switch s -> Stream.concat(parts.at(s).stream(), Statements.all(s, SwitchPort.class).stream().flatMap(p -> parts.at(p).stream()));
			default -> parts.at(element).stream();
		});
		Set<Part.Kind> cables = Set.of(Part.Kind.CABLE, Part.Kind.UPLINK);
		return found.filter(p -> p.node().isEmpty() || p.node().map(n -> n.name().value()).equals(node))
				.sorted(Comparator.<Part, Boolean>comparing(p -> p.kind() == Part.Kind.NETWORK).thenComparing(p -> cables.contains(p.kind()) != (box.kind() == Kind.PLUG))).toList();
	}

	/** The plug at the end of a cable that passes within {@code reach} of a point. */
	public static Optional<Box> plugNear(Scene scene, int x, int y, int reach) {
		return scene.shapes().stream().filter(Link.class::isInstance).map(Link.class::cast).filter(link -> ConstraintScene.passes(link, x, y, reach)).map(link -> link.points().getLast())
				.flatMap(end -> scene.at(end.x(), end.y()).stream()).filter(b -> b.kind() == Kind.PLUG).findFirst();
	}

	/** A plug lies outside its node's frame, and the port of a replication network on its edge. */
	Optional<String> node(Box box) {
		return box.element().map(EObject::eContainer).filter(Node.class::isInstance).map(n -> String.valueOf(((Node) n).getName()))
				.or(() -> frames.stream().filter(f -> f.contains(box.x(), (int) box.centerY()) || f.contains(box.x() + box.width() - 1, (int) box.centerY())).findFirst().map(Box::text));
	}

	/** Whether a box is the element itself. Others only lead to it: "12 more guests" to a network, a disk's drives to the disk, a replication line to its resource. */
	static boolean shows(Box box, EObject element) {
		return switch (element) {
			case Network network -> box.kind() != Kind.GUEST;
			case Disk disk -> box.kind() == Kind.DEVICE;
			case DrbdResource resource -> box.kind() == Kind.DRBD;
			default -> true;
		};
	}
}
