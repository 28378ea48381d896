package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.findings.FixArg;

/**
 * What a check hands to the quick fixes that change the CIB. A path is a list of statements, each as its
 * word and its ID, from a resource or constraint inward.
 */
final class CibRepair {
	private CibRepair() {
	}

	/** Sets a meta attribute or parameter; {@code set} is {@code meta} or {@code params}. */
	static FixArg pair(CibResource resource, String set, String name, String value) {
		List<String> words = new ArrayList<>();
		for (Optional<CibResource> at = Optional.of(resource); at.isPresent(); at = at.get().parent()) {
			words.addAll(0, List.of(at.get().element().tag(), at.get().id()));
		}
		words.addAll(List.of(set, "", name, value));
		return FixArg.of("set", words);
	}

	/** Sets an attribute of a constraint. One with sets has it elsewhere, so there is no fix for that. */
	static FixArg attribute(ConfigElement constraint, String name, String value) {
		return FixArg.of("set", constraint.child("resource_set").isPresent() ? List.of()
				: List.of(constraint.tag().replace("rsc_", ""), constraint.id(), name, value));
	}

	static FixArg colocation(CibResource dependent, CibResource primary, boolean promoted) {
		return FixArg.of("colocation", List.of(dependent.id(), primary.id(), promoted));
	}

	static FixArg order(CibResource first, CibResource then, boolean promoted) {
		return FixArg.of("order", List.of(first.id(), then.id(), promoted));
	}

	/** Where no fix is safe. */
	static FixArg none() {
		return FixArg.of("set", List.of());
	}

}
