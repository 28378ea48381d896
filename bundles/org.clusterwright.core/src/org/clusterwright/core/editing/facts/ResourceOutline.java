package org.clusterwright.core.editing.facts;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/**
 * All resources of a design's CIB as statements, for a tree. One that a service, a fence device or the
 * {@code configure} block generates has a stand-in, which is not part of the design.
 */
public final class ResourceOutline {
	private final List<ResourceStatement> roots;
	private final Map<EObject, EObject> sources = new HashMap<>();

	public ResourceOutline(EffectiveCluster cluster) {
		Cluster standIns = DesignFactory.eINSTANCE.createCluster();
		Stacks.resources(cluster).stream().flatMap(graph -> graph.tops().stream())
				.sorted(Comparator.comparing(CibResource::isFenceDevice)).forEach(top -> addStandIns(standIns, top));
		roots = Stream.of(cluster.design(), standIns)
				.flatMap(block -> Statements.all(block, ResourceStatement.class).stream()).toList();
	}

	private void addStandIns(Block parent, CibResource resource) {
		ConfigElement element = resource.element();
		if (CibStatements.isStated(element.origin())) {
			resource.children().forEach(child -> addStandIns(parent, child));
			return;
		}
		ResourceStatement standIn = DesignFactory.eINSTANCE.createResourceStatement();
		standIn.setKind(resource.isClone() && resource.isPromotable() ? StatedElements.PROMOTABLE : element.tag());
		standIn.setName(resource.id());
		standIn.setAgent(resource.isPrimitive() ? resource.agent().replace(StatedElements.USUAL_PROVIDER, "") : null);
		parent.getStatements().add(standIn);
		sources.put(standIn, StatedCib.owner(element).map(EObject.class::cast).orElse(element.origin().element()));
		resource.children().forEach(child -> addStandIns(standIn, child));
	}

	public List<ResourceStatement> roots() {
		return roots;
	}

	/** What generates the resource of a stand-in; empty for a statement of the design. */
	public Optional<EObject> source(EObject row) {
		return Optional.ofNullable(sources.get(row));
	}
}
