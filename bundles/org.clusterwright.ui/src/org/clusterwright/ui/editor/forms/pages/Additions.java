package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.properties.Entered;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.Property;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.xtext.EcoreUtil2;

/** Fills the Add menu of an outline. An addition asks for what is required, and suggests what the design tells. */
record Additions(Outline outline) {
	static final ElementColumn NAME = ElementColumn.of(FormMessages.forms_columnName, 12, FeatureProperty.name());

	private record Suggested(ElementColumn field, String value, List<String> choices) {
	}

	/** Adds an element to the cluster. */
	Additions of(EClass kind, String title, BiFunction<Cluster, Optional<EObject>, EObject> add,
			ElementColumn... asked) {
		return offer(kind, title, row -> true, (cluster, row) -> add.apply(cluster, row.filter(kind::isInstance)),
				asked);
	}

	/** Adds an element to the selected one, or to what that is in. */
	<T extends EObject> Additions in(Class<T> owner, EClass kind, String title, BiFunction<T, Optional<EObject>,
			EObject> add, ElementColumn... asked) {
		return offer(kind, title, row -> outline.around(owner).isPresent(),
				(cluster, row) -> add.apply(around(row, owner), row), asked);
	}

	static <T extends EObject> T around(Optional<EObject> row, Class<T> kind) {
		return row.map(element -> EcoreUtil2.getContainerOfType(element, kind))
				.orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone));
	}

	private Additions offer(EClass kind, String title, Predicate<Optional<EObject>> enabled,
			BiFunction<Cluster, Optional<EObject>, EObject> add, ElementColumn... asked) {
		String id = ElementActions.additionOf(kind);
		if (asked.length == 0) {
			outline.actions().add(id, title, enabled, add);
		} else {
			outline.actions().addition(id, title + "\u2026", enabled, () -> ask(title, add, made -> List.of(asked)));
		}
		return this;
	}

	/** @param fields those to ask for, given the new element */
	void ask(String title, BiFunction<Cluster, Optional<EObject>, EObject> add, Function<EObject,
			List<ElementColumn>> fields) {
		Optional<ElementPath> selected = outline.tree().selected();
		Function<Cluster, EObject> make = design -> add.apply(design, selected.flatMap(path -> path.find(design)));
		tryOut(make.andThen(made -> fields.apply(made).stream().map(field -> suggested(field, made)).toList()), all -> {
			ValuesDialog dialog = dialog(title, OutlineMessages.addAsk);
			for (Suggested one : all) {
				String label = one.field().title();
				if (one.choices().isEmpty()) {
					dialog.text(label, label, one.value(), "");
				} else {
					dialog.choice(label, label, Stream.concat(Stream.of(one.value()), one.choices().stream()).distinct()
							.toList(), true);
				}
			}
			dialog.run((design, values) -> {
				EObject made = make.apply(design);
				all.stream().map(Suggested::field).forEach(field -> Entered.write(field.title(), made, field.property()
						.orElseThrow(), values.get(field.title())));
				return made;
			});
		});
	}

	private static Suggested suggested(ElementColumn field, EObject made) {
		Property property = field.property().orElseThrow();
		return new Suggested(field, property.written(made).orElse(""), property.choices(made));
	}

	ValuesDialog dialog(String title, String message) {
		return new ValuesDialog(outline.tree(), NLS.bind(OutlineMessages.addTitle, title), message);
	}

	/** Works on a copy of the design in the background. A refusal is shown instead of going on. */
	<T> void tryOut(Function<Cluster, T> work, Consumer<T> then) {
		DesignFormPage page = outline.tree().page();
		page.<Runnable>ask(text -> {
			try {
				T found = work.apply(DesignServices.language().parse(text).root()
						.orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)));
				return () -> then.accept(found);
			} catch (RefusedEdit refused) {
				return () -> page.told(new EditResult.Rejected(List.of(), refused.getMessage()));
			}
		}, Runnable::run);
	}
}
