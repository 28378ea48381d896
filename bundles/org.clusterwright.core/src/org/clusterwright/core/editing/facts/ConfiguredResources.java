package org.clusterwright.core.editing.facts;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;

/**
 * The resources of one kind that a design has only in Pacemaker's words, as imported designs do. The table for
 * that kind cannot list them.
 *
 * @param first where the first of them is written
 */
public record ConfiguredResources(List<String> names, EObject first) {
	private static final int MOST_NAMES = 8;

	public enum Kind {
		VOLUMES, DRBD, GUESTS, FENCING, SERVICES
	}

	/** Empty if there are none. */
	public static Optional<ConfiguredResources> of(EffectiveCluster cluster, Kind kind) {
		if (!CibStatements.isWritten(cluster.design())) {
			return Optional.empty();
		}
		List<CibResource> found = Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(resource -> resource.isPrimitive() && kind(resource) == kind
						&& CibStatements.isWritten(resource.element().origin())
						&& !isDescribed(cluster, resource)).toList();
		return found.stream().findFirst().map(first -> new ConfiguredResources(
				found.stream().map(ConfiguredResources::name).distinct().toList(), first.element().origin().element()));
	}

	private static boolean isDescribed(EffectiveCluster cluster, CibResource resource) {
		return resource.parameter("drbd_resource")
				.filter(name -> NextFree.names(cluster.design(), DesignPackage.Literals.DRBD_RESOURCE).contains(name))
				.isPresent();
	}

	private static Kind kind(CibResource resource) {
		return resource.isFenceDevice() ? Kind.FENCING : switch (resource.agent().replaceFirst(".*:", "")) {
			case "LVM", "LVM-activate" -> Kind.VOLUMES;
			case "Filesystem" -> resource.parameter("fstype").equals(Optional.of("gfs2")) ? Kind.VOLUMES
					: Kind.SERVICES;
			case "drbd" -> Kind.DRBD;
			case "VirtualDomain" -> Kind.GUESTS;
			default -> Kind.SERVICES;
		};
	}

	private static String name(CibResource resource) {
		return resource.parameter("vgname").or(() -> resource.parameter("volgrpname"))
				.map(group -> "volume group " + group).orElse(resource.id());
	}

	public String sentence() {
		return "On the Services page: " + (names.size() <= MOST_NAMES ? WordList.of(names)
				: String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more")
				+ ".";
	}
}
