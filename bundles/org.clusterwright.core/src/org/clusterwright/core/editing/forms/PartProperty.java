package org.clusterwright.core.editing.forms;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;

/**
 * A field of a row that another statement has.
 *
 * @param part   finds that statement; without one, the row has no such field
 * @param writer gets the row and the text
 */
record PartProperty(Function<EObject, Optional<EObject>> part, Property property, BiConsumer<EObject, String> writer)
		implements Property {
	@Override
	public Optional<String> written(EObject row) {
		return part.apply(row).flatMap(property::written);
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject row) {
		return part.apply(row).flatMap(owner -> property.effective(cluster, owner));
	}

	@Override
	public void write(EObject row, String text) {
		complaint(row, text).ifPresent(reason -> {
			throw new RefusedEdit(reason);
		});
		writer.accept(row, text.strip());
	}

	@Override
	public void erase(EObject row) {
		part.apply(row).ifPresent(property::erase);
	}

	@Override
	public Optional<String> complaint(EObject row, String text) {
		return part.apply(row).map(owner -> property.complaint(owner, text))
				.orElse(Optional.of("This cannot be changed here."));
	}

	@Override
	public List<Region> regions(EObject row) {
		return part.apply(row).map(property::regions).orElse(List.of());
	}

	@Override
	public String help(EObject row) {
		return part.apply(row).map(property::help).orElse("");
	}

	@Override
	public List<String> choices(EObject row) {
		return part.apply(row).map(property::choices).orElse(List.of());
	}

	@Override
	public boolean appliesTo(EObject row) {
		return part.apply(row).isPresent();
	}

	@Override
	public boolean isOffered(EObject row) {
		return part.apply(row).filter(property::isOffered).isPresent();
	}

	@Override
	public boolean isOptional() {
		return property.isOptional();
	}
}
