package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.clusterwright.core.editing.edits.DependentWords;
import org.clusterwright.core.editing.edits.ReferenceCandidates;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.validation.Wording;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;

/** A reference of an element to one other, by its name. */
public record ReferenceProperty(EReference feature, boolean isOptional, Optional<Derivation> derivation) implements FeatureBacked {
	public ReferenceProperty {
		Objects.requireNonNull(feature);
		Objects.requireNonNull(derivation);
	}

	public static ReferenceProperty of(EReference feature) {
		return new ReferenceProperty(feature, true, Optional.empty());
	}

	/** One that the element cannot do without. */
	public static ReferenceProperty required(EReference feature) {
		return new ReferenceProperty(feature, false, Optional.empty());
	}

	public ReferenceProperty derivedBy(Derivation rule) {
		return new ReferenceProperty(feature, isOptional, Optional.of(rule));
	}

	@Override
	public Optional<String> written(EObject owner) {
		Object target = owner.eGet(feature);
		if (!(target instanceof EObject element)) {
			return Optional.empty();
		}
		// What refers to nothing keeps the word that the author wrote.
		return element.eIsProxy() ? Regions.words(owner, feature) : Optional.of(ReferenceCandidates.name(element));
	}

	@Override
	public void write(EObject owner, String text) {
		owner.eSet(feature, ReferenceCandidates.find(owner, feature.getEReferenceType(), text.strip()).orElseThrow(() -> new RefusedEdit(missing(text))));
		DependentWords.written(owner, feature);
	}

	private String missing(String text) {
		return "There is no " + Wording.kind(feature.getEReferenceType()) + " called '" + text.strip() + "'.";
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return ReferenceCandidates.find(owner, feature.getEReferenceType(), text.strip()).isPresent() ? Optional.empty() : Optional.of(missing(text));
	}

	@Override
	public List<String> choices(EObject owner) {
		return ReferenceCandidates.names(owner, feature.getEReferenceType());
	}
}
