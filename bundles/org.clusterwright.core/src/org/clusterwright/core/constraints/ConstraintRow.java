package org.clusterwright.core.constraints;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.edits.ElementNames;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** A constraint of the finished CIB. */
public record ConstraintRow(ConfigElement element, CibStyle style) {
	/** Whether the design's stack has constraints. */
	public static boolean areOffered(EffectiveCluster cluster) {
		return Stacks.resources(cluster).isPresent();
	}

	/** In the order of the CIB. */
	public static List<ConstraintRow> all(EffectiveCluster cluster) {
		CibStyle style = CibStyle.of(cluster.design());
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.cib().section("constraints").stream())
				.map(element -> new ConstraintRow(element, style)).toList();
	}

	public String id() {
		return element.id();
	}

	/** The statement that says it, or that it is generated from. */
	public EObject source() {
		return element.origin().element();
	}

	/** What generates it; absent if it is written in the design, and so can be edited. */
	public Optional<String> generator() {
		if (CibStatements.isWritten(element.origin())) {
			return Optional.empty();
		}
		EObject owner = source();
		while (owner.eContainer() != null && !(owner.eContainer() instanceof Cluster)) {
			owner = owner.eContainer();
		}
		return Optional.of(ElementNames.of(owner));
	}

	public ConstraintDraft draft() {
		return new ConstraintDraft(element, style);
	}
}
