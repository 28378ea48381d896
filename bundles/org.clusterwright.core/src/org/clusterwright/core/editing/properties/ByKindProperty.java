package org.clusterwright.core.editing.properties;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;

/** One column for rows of several kinds: another property for each kind of element; the rest have none. */
public record ByKindProperty(Map<EClass, Property> kinds) implements DelegatingProperty {
	public ByKindProperty {
		kinds = Map.copyOf(kinds);
	}

	@Override
	public Optional<Property> of(EObject owner) {
		return Optional.ofNullable(kinds.get(owner.eClass()));
	}

	@Override
	public void write(EObject owner, String text) {
		of(owner).orElseThrow(() -> new RefusedEdit(nothing(owner))).write(owner, text);
	}

	private static String nothing(EObject owner) {
		return "This does not apply to a " + Wording.kind(owner.eClass()) + ".";
	}

	@Override
	public void erase(EObject owner) {
		of(owner).ifPresent(p -> {
			if (!p.isOptional()) {
				throw new RefusedEdit("A value is required.");
			}
			p.erase(owner);
		});
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return of(owner).map(p -> p.complaint(owner, text)).orElseGet(() -> Optional.of(nothing(owner)));
	}

	@Override
	public boolean appliesTo(EObject owner) {
		return of(owner).isPresent();
	}

	/** Whether every kind can do without; a kind that cannot refuses to be erased. */
	@Override
	public boolean isOptional() {
		return kinds.values().stream().allMatch(Property::isOptional);
	}

	@Override
	public Set<Code> codes() {
		return kinds.values().stream().flatMap(p -> p.codes().stream()).collect(Collectors.toSet());
	}
}
