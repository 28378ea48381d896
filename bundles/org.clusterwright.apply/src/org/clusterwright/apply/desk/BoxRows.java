package org.clusterwright.apply.desk;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.core.diagram.ConstraintBoxes;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.status.PlannedCluster;
import org.eclipse.emf.ecore.EObject;

/** Which running resource a box of a diagram or an element of the design stands for. */
public final class BoxRows {
	private BoxRows() {
	}

	/** @param node the one in whose frame the box is */
	public static Optional<PlacedRow> find(Box box, Optional<String> node, EffectiveCluster design,
			PlannedCluster planned, List<PlacedRow> rows) {
		if (box.kind() == Kind.DRBD) {
			List<String> ids = planned.replicas().stream()
					.filter(replica -> replica.name().equals(AffectedServices.nameOf(box)))
					.flatMap(replica -> replica.primitives().stream()).toList();
			return only(rows.stream(), resource -> resource.members().stream().anyMatch(m -> ids.contains(m.id())));
		}
		Optional<String> id = ConstraintBoxes.resource(box, design);
		Set<String> services = AffectedServices.all(design).at(box);
		Predicate<Resource> isMeant = resource -> id.map(resource.id()::equals)
				.orElse(services.contains(resource.name()));
		// Each node may have a service of its own that mounts a shared file system.
		return only(rows.stream(), isMeant)
				.or(() -> only(rows.stream().filter(top -> node.equals(Optional.of(top.name()))), isMeant));
	}

	/** The element of the design that a resource's row stands for. */
	public static Optional<EObject> element(PlacedRow row, EffectiveCluster design) {
		return ManagedService.all(design).stream().filter(managed -> managed.name().equals(row.name())).findFirst()
				.<EObject>map(managed -> managed.service().design())
				.or(() -> row.resource()
						.flatMap(resource -> Stacks.resources(design).flatMap(graph -> graph.resource(resource.id())))
						.map(resource -> resource.element().origin().element()));
	}

	private static Optional<PlacedRow> only(Stream<PlacedRow> rows, Predicate<Resource> isMeant) {
		List<PlacedRow> found = rows.flatMap(PlacedRow::withDescendants)
				.filter(row -> row.resource().filter(isMeant).isPresent()).toList();
		return found.stream().findFirst()
				.filter(first -> found.stream().allMatch(other -> other.name().equals(first.name())));
	}
}
