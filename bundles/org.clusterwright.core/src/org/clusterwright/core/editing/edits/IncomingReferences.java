package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.clusterwright.dsl.ide.ElementPath;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What refers to elements of a design from elsewhere. */
public final class IncomingReferences {
	/** A reference of {@code from} to {@code to}. */
	public record Use(EObject from, EReference feature, EObject to) {
		/** Takes the reference away, with what is said only behind it. */
		void drop() {
			if (feature.isMany()) {
				((List<?>) from.eGet(feature)).remove(to);
			} else {
				from.eUnset(feature);
				DependentWords.erased(from, feature);
			}
		}
	}

	private IncomingReferences() {
	}

	/** The references from outside to any of some elements, in the order of the text. */
	public static List<Use> to(Set<EObject> elements) {
		List<Use> found = new ArrayList<>();
		EcoreUtil.getRootContainer(elements.iterator().next()).eAllContents().forEachRemaining(from -> {
			if (!elements.contains(from)) {
				for (EReference feature : from.eClass().getEAllReferences()) {
					if (!feature.isContainment() && !feature.isContainer()) {
						ElementPath.contents(from, feature).stream().filter(elements::contains).forEach(to -> found.add(new Use(from, feature, to)));
					}
				}
			}
		});
		return found;
	}
}
