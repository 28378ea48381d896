package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.edits.DependentWords;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** A property that is one feature of its element. */
public interface FeatureBacked extends Property {
	EStructuralFeature feature();

	/** Empty if no value follows unless one is written. */
	default Optional<Derivation> derivation() {
		return Optional.empty();
	}

	@Override
	default Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		if (derivation().isPresent()) {
			return derivation().get().of(cluster, owner).map(value -> value.map(Derivation::text));
		}
		return written(owner).map(text -> Effective.set(text, owner, feature()));
	}

	@Override
	default void erase(EObject owner) {
		if (!isOptional()) {
			throw new RefusedEdit("A value is required.");
		}
		owner.eUnset(feature());
		DependentWords.erased(owner, feature());
	}

	@Override
	default List<Region> regions(EObject owner) {
		return Regions.of(owner, feature());
	}

	@Override
	default String help(EObject owner) {
		return FeatureHelp.of(owner, feature());
	}
}
