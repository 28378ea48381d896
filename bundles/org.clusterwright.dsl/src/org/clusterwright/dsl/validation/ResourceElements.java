package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.model.effective.Contents;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.xtext.resource.XtextResource;

/** The elements of a parsed design, collected once for the linker, the scopes and the rules. */
public final class ResourceElements {
	private ResourceElements() {
	}

	/** In the order of {@code getAllContents}. Xtext's cache keeps them until the model changes. */
	public static List<EObject> of(Resource resource) {
		return resource instanceof XtextResource design
				? design.getCache().get(ResourceElements.class, design, () -> collect(design))
				: collect(resource);
	}

	private static List<EObject> collect(Resource resource) {
		List<EObject> elements = new ArrayList<>();
		for (EObject root : resource.getContents()) {
			elements.addAll(Contents.all(root));
		}
		return elements;
	}
}
