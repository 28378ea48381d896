package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.ReferenceCandidates;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.validation.Wording;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;

/** References of an element to several others, typed by name with commas between: the hosts of a DRBD resource. */
public record ReferencesProperty(EReference feature, Optional<Derivation> derivation) implements FeatureBacked {
	public ReferencesProperty {
		Objects.requireNonNull(feature);
		Objects.requireNonNull(derivation);
	}

	public static ReferencesProperty of(EReference feature) {
		return new ReferencesProperty(feature, Optional.empty());
	}

	public ReferencesProperty derivedBy(Derivation rule) {
		return new ReferencesProperty(feature, Optional.of(rule));
	}

	@SuppressWarnings("unchecked")
	private EList<EObject> targets(EObject owner) {
		return (EList<EObject>) owner.eGet(feature);
	}

	@Override
	public Optional<String> written(EObject owner) {
		List<EObject> targets = targets(owner);
		return targets.isEmpty() ? Optional.empty() : Optional.of(targets.stream().map(t -> t.eIsProxy() ? "?" : ReferenceCandidates.name(t)).collect(Collectors.joining(", ")));
	}

	private static List<String> names(String text) {
		return Stream.of(text.split(",")).map(String::strip).filter(n -> !n.isEmpty()).distinct().toList();
	}

	@Override
	public void write(EObject owner, String text) {
		complaint(owner, text).ifPresent(c -> {
			throw new RefusedEdit(c);
		});
		List<EObject> next = names(text).stream().map(n -> ReferenceCandidates.find(owner, feature.getEReferenceType(), n).orElseThrow()).toList();
		if (!targets(owner).equals(next)) {
			targets(owner).clear();
			targets(owner).addAll(next);
		}
	}

	@Override
	public void erase(EObject owner) {
		targets(owner).clear();
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return names(text).stream().filter(n -> ReferenceCandidates.find(owner, feature.getEReferenceType(), n).isEmpty()).findFirst()
				.map(n -> "There is no " + Wording.kind(feature.getEReferenceType()) + " called '" + n + "'.");
	}
}
