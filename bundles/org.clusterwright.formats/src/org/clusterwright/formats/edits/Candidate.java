package org.clusterwright.formats.edits;

import java.util.Map;
import java.util.function.Consumer;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.model.design.Cluster;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** A change of the design that might explain an edit. It is tried on a copy first, so {@code change} looks up its elements through a {@link Model}. */
record Candidate(String description, Consumer<Model> change) {
	/** The design itself, or a copy of it. */
	record Model(Map<EObject, EObject> copies) {
		@SuppressWarnings("unchecked")
		<T extends EObject> T get(T element) {
			return (T) copies.getOrDefault(element, element);
		}
	}

	Cluster appliedToCopy(Cluster design) {
		EcoreUtil.Copier copier = new EcoreUtil.Copier();
		Cluster copy = (Cluster) copier.copy(design);
		copier.copyReferences();
		change.accept(new Model(copier));
		return copy;
	}

	DesignChange designChange() {
		return new DesignChange(Reach.HERE, description, () -> change.accept(new Model(Map.of())));
	}
}
