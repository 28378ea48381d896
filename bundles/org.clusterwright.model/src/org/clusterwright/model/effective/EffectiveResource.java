package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.emf.ecore.EObject;

/**
 * A resource of rgmanager: a shared one under {@code <resources>}, or one in the tree of a service. {@code isReference} says that the definition
 * stands elsewhere and only the name and rgmanager's own parameters stand here. {@code primary} is the native attribute that holds the name.
 */
public record EffectiveResource(EObject design, String type, String primary, Effective<String> name, boolean isReference, List<Parameter> parameters,
		List<EffectiveResource> children) {
	public EffectiveResource {
		parameters = List.copyOf(parameters);
		children = List.copyOf(children);
	}

	/** A parameter by the design's key. A reference has hardly any: ask {@link Services#definition}. */
	public Optional<Parameter> parameter(String key) {
		return Parameter.find(parameters, key);
	}

	/** The resource and all that it holds. */
	public Stream<EffectiveResource> tree() {
		List<EffectiveResource> all = new ArrayList<>();
		addTree(all);
		return all.stream();
	}

	void addTree(List<EffectiveResource> all) {
		all.add(this);
		for (EffectiveResource child : children) {
			child.addTree(all);
		}
	}

	/** As the design starts it: {@code clusterfs shared}. */
	public String text() {
		return type + " " + name.value();
	}
}
