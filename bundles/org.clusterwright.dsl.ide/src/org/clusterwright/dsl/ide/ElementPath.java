package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.effective.StandIn;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/**
 * Where an element is in a design: names from the cluster down, places in the order where there are none. It outlives a parse, which elements do
 * not. It is good for one stamp of the document: names and places change.
 */
public record ElementPath(List<Step> steps) {
	/** The cluster itself. */
	public static final ElementPath ROOT = new ElementPath(List.of());

	/** One containment: the feature, the class, and the name, or without a name the place among the nameless of the class. */
	public record Step(String feature, String type, Optional<String> name, int place) {
	}

	public ElementPath {
		steps = List.copyOf(steps);
	}

	public static ElementPath of(EObject element) {
		List<Step> steps = new ArrayList<>();
		for (EObject e = StandIn.source(Objects.requireNonNull(element)); e.eContainer() != null; e = e.eContainer()) {
			EStructuralFeature feature = e.eContainingFeature();
			Optional<String> name = name(e);
			int place = name.isPresent() ? 0 : nameless(e.eContainer(), feature, e.eClass().getName()).indexOf(e);
			steps.add(0, new Step(feature.getName(), e.eClass().getName(), name, place));
		}
		return new ElementPath(steps);
	}

	/** The element of a design at this path; absent where there is none, or where two could be meant. */
	public Optional<EObject> find(Cluster cluster) {
		EObject element = cluster;
		for (Step step : steps) {
			EStructuralFeature feature = element.eClass().getEStructuralFeature(step.feature());
			if (feature == null) {
				return Optional.empty();
			}
			EObject owner = element;
			List<EObject> candidates = step.name().isPresent()
					? contents(owner, feature).stream().filter(e -> e.eClass().getName().equals(step.type()) && isCalled(e, step.name().get())).toList()
					: nameless(owner, feature, step.type());
			boolean unique = step.name().isEmpty() ? step.place() < candidates.size() : candidates.size() == 1;
			if (!unique) {
				return Optional.empty();
			}
			element = candidates.get(step.place());
		}
		return Optional.of(element);
	}

	private static boolean isCalled(EObject element, String name) {
		// The cheap test first: name() looks at all siblings.
		return (!(element instanceof Named named) || name.endsWith(String.valueOf(named.getName()))) && name(element).filter(name::equals).isPresent();
	}

	private static List<EObject> nameless(EObject owner, EStructuralFeature feature, String type) {
		return contents(owner, feature).stream().filter(e -> e.eClass().getName().equals(type) && name(e).isEmpty()).toList();
	}

	/** The elements in a feature, whether it holds one or many. */
	public static List<EObject> contents(EObject owner, EStructuralFeature feature) {
		Object value = owner.eGet(feature);
		return value instanceof List<?> list ? list.stream().map(EObject.class::cast).toList() : value instanceof EObject e ? List.of(e) : List.of();
	}

	private static Optional<String> name(EObject element) {
		return switch (element) {
			case Named named when sharesName(named) -> Optional.of(Names.variant(named) + " " + named.getName());
			case Named named -> Optional.ofNullable(named.getName());
			case Setting setting -> Optional.ofNullable(setting.getKey());
			default -> Optional.empty();
		};
	}

	/** Resources of different types may have the same name; the type is part of the path only then, so that changing it does not lose the element. */
	private static boolean sharesName(Named element) {
		return !Names.variant(element).isEmpty() && element.getName() != null && element.eContainer() instanceof Block block
				&& block.getStatements().stream().anyMatch(s -> s != element && s.eClass() == element.eClass() && element.getName().equals(((Named) s).getName()));
	}
}
