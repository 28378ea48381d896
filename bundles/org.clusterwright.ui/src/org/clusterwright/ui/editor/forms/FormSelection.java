package org.clusterwright.ui.editor.forms;

import java.util.Optional;

import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.ui.design.SelectedRegion;
import org.eclipse.jface.text.IRegion;
import org.eclipse.jface.text.Region;

/** Says which part of the design a page of forms is at. */
final class FormSelection {
	private FormSelection() {
	}

	/** @param focused the field that had the focus last; null if none did */
	static void tell(DesignFormPage page, Field focused, SelectedRegion selection) {
		if (page.editor().formPage().orElse(null) == page && page.isCurrent()) {
			selection.setElement(subject(page).map(FormSelection::inText));
		}
		if (focused != null && FormWidgets.hasFocusWithin(focused.control())) {
			focused.place().map(FormSelection::inText).ifPresent(selection::set);
		}
	}

	private static IRegion inText(Regions.Region place) {
		return new Region(place.offset(), place.length());
	}

	/**
	 * What the page is about: the selected row, or under a heading the first setting that the design has. A table of
	 * many things does not count, since it needs the width more than any one file does.
	 */
	private static Optional<Regions.Region> subject(DesignFormPage page) {
		if (page.outline().isEmpty()) {
			return FieldFrame.placeOf(page.state().orElseThrow().cluster());
		}
		return page.outline().get().tree().place().or(() -> page.fields().stream()
				.filter(field -> !(field instanceof ElementTree || field instanceof ConstraintTable))
				.filter(field -> ProblemField.isShown(field.control())).flatMap(field -> field.place().stream())
				.filter(place -> place.length() > 0).findFirst());
	}
}
