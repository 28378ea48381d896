package org.clusterwright.core.editing.constraints;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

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

	/**
	 * Those that bind the resources of some statements: their own, their members', and those of the group or clone that
	 * they are in.
	 */
	public static List<ConstraintRow> about(EffectiveCluster cluster, List<? extends EObject> statements) {
		return Stacks.resources(cluster).map(graph -> {
			Set<CibResource> bound = new HashSet<>();
			for (CibResource resource : graph.resources()) {
				if (statements.stream().anyMatch(statement -> generates(statement, resource))) {
					resource.all().forEach(bound::add);
					Stream.iterate(resource, Objects::nonNull, inner -> inner.parent().orElse(null))
							.forEach(bound::add);
				}
			}
			// A location may have a pattern instead of a name.
			Set<String> located = graph.locations().stream().filter(location -> bound.contains(location.resource()))
					.map(location -> location.constraint().id()).collect(Collectors.toSet());
			return all(cluster).stream()
					.filter(row -> located.contains(row.id()) || row.named(graph).anyMatch(bound::contains)).toList();
		}).orElse(List.of());
	}

	/** A resource from a configure block has only a stand-in for a statement, with its name. */
	private static boolean generates(EObject statement, CibResource resource) {
		EObject source = resource.element().origin().element();
		return statement instanceof ResourceStatement stated ? resource.id().equals(stated.getName())
				: EcoreUtil.isAncestor(statement, source);
	}

	private Stream<CibResource> named(ResourceGraph graph) {
		Stream<String> inSets = element.children("resource_set").stream()
				.flatMap(set -> graph.referred(set).children().stream()).map(ConfigElement::id);
		Stream<String> plain = Stream.of("rsc", "with-rsc", "first", "then")
				.flatMap(key -> element.value(key).stream());
		return Stream.concat(plain, inSets).flatMap(id -> graph.named(id).stream());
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
