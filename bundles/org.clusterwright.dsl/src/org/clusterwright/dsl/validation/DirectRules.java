package org.clusterwright.dsl.validation;

import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.eclipse.emf.ecore.EObject;

/**
 * A class of rules that needs no reflection. No source file implements this: the build adds it to the classes that it
 * ships, from their annotations ({@code releng/cli/PlainRules}).
 */
public interface DirectRules {

	/** A validator that knows the classes that it is composed of. */
	interface Composed {

		/** Adds each of them, in the order of the annotations. */
		void listRules(Listing listing);
	}

	/** Takes a class of rules with what its {@link ForStack} says; both arrays are empty if it has none. */
	interface Listing {

		void add(Class<?> rules, StackName[] stacks, StackFamily[] families);
	}

	/** The type of element that each rule judges. The rules are sorted by name, and then by this type's name. */
	Class<?>[] judgedTypes();

	/** Runs the rule with this position in {@link #judgedTypes}. */
	void runRule(int number, EObject element);
}
