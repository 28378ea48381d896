package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;

/** Several words in an element's head, typed with commas between: the further names of a host. */
public record WordsProperty(EAttribute feature) implements FeatureBacked {
	public WordsProperty {
		Objects.requireNonNull(feature);
	}

	@SuppressWarnings("unchecked")
	private EList<String> words(EObject owner) {
		return (EList<String>) owner.eGet(feature);
	}

	@Override
	public Optional<String> written(EObject owner) {
		return words(owner).isEmpty() ? Optional.empty() : Optional.of(String.join(", ", words(owner)));
	}

	@Override
	public void write(EObject owner, String text) {
		List<String> next = Stream.of(text.split(",")).map(String::strip).filter(w -> !w.isEmpty()).toList();
		words(owner).clear();
		words(owner).addAll(next);
	}

	@Override
	public void erase(EObject owner) {
		words(owner).clear();
	}
}
