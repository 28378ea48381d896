package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.findings.FixArg;

/**
 * What a check hands to the quick fixes that change the CIB. A path is a list of statements, each as its
 * word and its ID, from a resource or constraint inward.
 */
public final class CibRepair {
	private CibRepair() {
	}

	/** Sets a meta attribute or parameter; {@code set} is {@code meta} or {@code params}. */
	public static FixArg pair(CibResource resource, String set, String name, String value) {
		List<String> words = new ArrayList<>();
		for (Optional<CibResource> at = Optional.of(resource); at.isPresent(); at = at.get().parent()) {
			words.addAll(0, List.of(at.get().element().tag(), at.get().id()));
		}
		words.addAll(List.of(set, "", name, value));
		return FixArg.of("set", words);
	}

	/** Sets an attribute of a constraint. One with sets has it elsewhere, so there is no fix for that. */
	public static FixArg attribute(ConfigElement constraint, String name, String value) {
		return FixArg.of("set", constraint.child("resource_set").isPresent() ? List.of()
				: List.of(constraint.tag().replace("rsc_", ""), constraint.id(), name, value));
	}

	public static FixArg colocation(CibResource dependent, CibResource primary, boolean promoted) {
		return FixArg.of("colocation", List.of(dependent.id(), primary.id(), promoted));
	}

	public static FixArg order(CibResource first, CibResource then, boolean promoted) {
		return FixArg.of("order", List.of(first.id(), then.id(), promoted));
	}

	/** Disables a resource that cannot work as it is. */
	public static FixArg stop(CibResource resource) {
		return FixArg.of("stop", pair(resource, "meta", "target-role", "Stopped").values());
	}

	/** Puts a member of a group behind another, which for a service means inside it. */
	public static List<FixArg> behind(CibResource member, CibResource provider) {
		if (member.element().origin().element() instanceof ServiceResource late
				&& provider.element().origin().element() instanceof ServiceResource early) {
			return List.of(FixArg.of("types", List.of(early.getType(), late.getType())),
					FixArg.of("names", List.of(early.getName(), late.getName())));
		}
		return List.of(FixArg.of("behind", List.of(provider.id())));
	}

	/** Where no fix is safe. */
	public static FixArg none() {
		return FixArg.of("set", List.of());
	}

}
