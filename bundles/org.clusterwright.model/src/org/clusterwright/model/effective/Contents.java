package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eclipse.emf.common.util.BasicEList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;

/** What an element contains, in the order of {@code eAllContents}, whose iterators take several times as long. */
public final class Contents {
	private Contents() {
	}

	/** The element itself, and then everything below it. */
	public static List<EObject> all(EObject root) {
		List<EObject> found = new ArrayList<>();
		collect(root, found);
		return Collections.unmodifiableList(found);
	}

	/** Those of one type. The design is walked once for each set of effective values. */
	public static <T> List<T> all(EffectiveCluster cluster, Class<T> type) {
		List<T> found = new ArrayList<>();
		for (EObject element : cluster.theme(EObject[].class, () -> all(cluster.design()).toArray(EObject[]::new))) {
			if (type.isInstance(element)) {
				found.add(type.cast(element));
			}
		}
		return Collections.unmodifiableList(found);
	}

	private static void collect(EObject element, List<EObject> found) {
		found.add(element);
		List<EReference> containments = element.eClass().getEAllContainments();
		for (int i = 0; i < containments.size(); i++) {
			Object value = element.eGet(containments.get(i), false);
			if (value instanceof BasicEList<?> children) {
				for (int child = 0; child < children.size(); child++) {
					collect((EObject) children.basicGet(child), found);
				}
			} else if (value != null) {
				collect((EObject) value, found);
			}
		}
	}
}
