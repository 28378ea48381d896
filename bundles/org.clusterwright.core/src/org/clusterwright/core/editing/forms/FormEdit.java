package org.clusterwright.core.editing.forms;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/**
 * An item of a page's Add or Edit menu.
 *
 * @param id      begins with {@code add-} for an item of the Add menu
 * @param applies whether it is offered for a design and its selected row
 * @param types   the agents or types that the user chooses from first, with their descriptions; usually none
 */
public record FormEdit(String id, String title, Dialog dialog, BiPredicate<Cluster, Optional<EObject>> applies,
		Function<Cluster, Map<String, String>> types, Change change) {
	/** What comes before the edit. */
	public enum Dialog {
		NONE,
		/** Its {@link Entries}. */
		VALUES,
		/** What else it changes, and the questions that this raises. */
		DECISIONS
	}

	/** Changes a model that is being edited, and returns the element to select. */
	public interface Change {
		EObject to(Cluster design, Optional<EObject> row, Entries entries);
	}

	static FormEdit of(String id, String title, Dialog dialog, Change change) {
		return new FormEdit(id, title, dialog, (_, _) -> true, _ -> Map.of(), change);
	}

	/** Adds an element to the cluster. The Insert key does that on a row of the kind. */
	static FormEdit adding(EClass kind, String title, BiFunction<Cluster, Optional<EObject>, EObject> add) {
		return of(idOf(kind), title, Dialog.NONE, (design, _, _) -> add.apply(design, Optional.empty()));
	}

	/** Adds an element to the selected one, or to what that is in. */
	static <T extends EObject> FormEdit addingIn(Class<T> owner, EClass kind, String title,
			BiFunction<T, Optional<EObject>, EObject> add) {
		return of(idOf(kind), title, Dialog.NONE, (_, row, _) -> add.apply(around(row, owner), row))
				.in(owner);
	}

	public static String idOf(EClass kind) {
		return "add-" + kind.getName().toLowerCase(Locale.ROOT);
	}

	static <T extends EObject> T around(Optional<EObject> row, Class<T> kind) {
		return row.map(element -> EcoreUtil2.getContainerOfType(element, kind))
				.orElseThrow(() -> new RefusedEdit("This is no longer in the design."));
	}

	/** Its text in a menu. */
	public String label() {
		return dialog == Dialog.NONE ? title : title + "\u2026";
	}

	public boolean adds() {
		return id.startsWith("add-");
	}

	FormEdit when(BiPredicate<Cluster, Optional<EObject>> condition) {
		return new FormEdit(id, title, dialog, applies.and(condition), types, change);
	}

	FormEdit in(Class<? extends EObject> owner) {
		return when((_, row) -> row.map(element -> EcoreUtil2.getContainerOfType(element, owner)).isPresent());
	}

	FormEdit choosing(Function<Cluster, Map<String, String>> described) {
		return new FormEdit(id, title, dialog, applies, described, change);
	}

	/** Also asks for a property of the new element. */
	FormEdit asking(String label, Property property) {
		return new FormEdit(id, title, Dialog.VALUES, applies, types, (design, row, entries) -> {
			EObject made = change.to(design, row, entries);
			entries.field(label, made, property, "");
			return made;
		});
	}

	FormEdit explained(String sentences) {
		return new FormEdit(id, title, dialog, applies, types, (design, row, entries) -> {
			entries.explain(sentences);
			return change.to(design, row, entries);
		});
	}

	/** For an edit that can bring in a server or a guest. */
	FormEdit safe() {
		return new FormEdit(id, title, dialog, applies, types, (design, row, entries) -> {
			SafeAddition addition = new SafeAddition(design, entries);
			EObject made = change.to(design, row, entries);
			entries.complete();
			addition.complete();
			return made;
		});
	}

	FormEdit named() {
		return asking("Name", FeatureProperty.name());
	}

	/** @throws RefusedEdit with a reason for the user */
	public EObject apply(Cluster design, Optional<EObject> row, Entries entries) {
		if (!applies.test(design, row)) {
			throw new RefusedEdit("This is no longer in the design.");
		}
		EObject made = change.to(design, row, entries);
		entries.complete();
		return made;
	}
}
