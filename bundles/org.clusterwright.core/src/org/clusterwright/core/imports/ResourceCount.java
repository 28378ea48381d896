package org.clusterwright.core.imports;

import java.util.List;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;

/**
 * How many of a CIB's resources the design has statements for. Fence devices, groups and clones are not counted.
 *
 * @param opaque the IDs of those that are only in the {@code configure} block
 */
public record ResourceCount(int all, List<String> opaque) {
	public ResourceCount {
		opaque = List.copyOf(opaque);
	}

	static ResourceCount of(EffectiveCluster cluster) {
		// Without its CIB, a design's resources are only what its storage would need.
		if (Settings.list(cluster.design(), Unimported.KEY).stream()
				.anyMatch(part -> part.value().equals(Unimported.CIB.word()))) {
			return new ResourceCount(0, List.of());
		}
		List<CibResource> primitives = Stacks.resources(cluster).stream().flatMap(cib -> cib.resources().stream())
				.filter(resource -> resource.isPrimitive() && !resource.isFenceDevice()).toList();
		return new ResourceCount(primitives.size(), primitives.stream()
				.filter(resource -> resource.element().origin().element() instanceof ConfigEntry).map(CibResource::id)
				.toList());
	}

	public String sentence() {
		return all - opaque.size() + " of " + all + (all == 1 ? " resource" : " resources")
				+ " became statements"
				+ (opaque.isEmpty() ? "" : "; the forms do not show the " + opaque.size() + " in the configure block");
	}
}
