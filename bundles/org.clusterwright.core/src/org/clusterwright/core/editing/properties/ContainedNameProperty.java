package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.edits.DependentWords;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.IncomingReferences;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Renaming;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The name of a small element in the head of another: a network's bridge, a volume's GFS2. Erasing removes the element, unless others use it. */
public record ContainedNameProperty(EReference feature) implements FeatureBacked {
	public ContainedNameProperty {
		Objects.requireNonNull(feature);
	}

	private EStructuralFeature name() {
		return feature.getEReferenceType().getEStructuralFeature("name");
	}

	private Optional<EObject> held(EObject owner) {
		return Optional.ofNullable((EObject) owner.eGet(feature));
	}

	@Override
	public Optional<String> written(EObject owner) {
		return held(owner).map(e -> (String) e.eGet(name()));
	}

	@Override
	public void write(EObject owner, String text) {
		complaint(owner, text).ifPresent(c -> {
			throw new RefusedEdit(c);
		});
		held(owner).ifPresentOrElse(e -> Renaming.rename(e, text.strip()), () -> {
			EObject made = EcoreUtil.create(feature.getEReferenceType());
			made.eSet(name(), text.strip());
			owner.eSet(feature, made);
		});
		DependentWords.written(owner, feature);
	}

	@Override
	public void erase(EObject owner) {
		held(owner).ifPresent(e -> {
			List<String> users = IncomingReferences.to(Set.of(e)).stream().map(u -> ElementNames.of(u.from())).toList();
			if (!users.isEmpty()) {
				throw new RefusedEdit("Still in use: " + String.join(", ", users) + ". Change that first.");
			}
		});
		owner.eUnset(feature);
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return text.isBlank() ? Optional.of("A name is required.") : Optional.empty();
	}
}
