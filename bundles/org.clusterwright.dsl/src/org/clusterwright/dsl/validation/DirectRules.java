package org.clusterwright.dsl.validation;

import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.eclipse.emf.ecore.EObject;

/** The rules of one class, called by their numbers. */
public interface DirectRules {

	/** Takes a class of rules with what its {@link ForStack} says; both arrays are empty if it has none. */
	interface Listing {

		void add(Class<?> rules, StackName[] stacks, StackFamily[] families);
	}

	/** The type of element that each rule judges. The rules are sorted by name, and then by this type's name. */
	Class<?>[] judgedTypes();

	/** Runs the rule with this position in {@link #judgedTypes}. */
	void runRule(int number, EObject element);
}
