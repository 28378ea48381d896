package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;

import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;

/** A property that leaves each element to another property, or to none. */
public interface DelegatingProperty extends Property {
	/** The property that answers for an element. */
	Optional<Property> of(EObject owner);

	@Override
	default Optional<String> written(EObject owner) {
		return of(owner).flatMap(property -> property.written(owner));
	}

	@Override
	default Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return of(owner).flatMap(property -> property.effective(cluster, owner));
	}

	@Override
	default List<Region> regions(EObject owner) {
		return of(owner).map(property -> property.regions(owner)).orElse(List.of());
	}

	@Override
	default String help(EObject owner) {
		return of(owner).map(property -> property.help(owner)).orElse("");
	}

	@Override
	default List<String> choices(EObject owner) {
		return of(owner).map(property -> property.choices(owner)).orElse(List.of());
	}
}
