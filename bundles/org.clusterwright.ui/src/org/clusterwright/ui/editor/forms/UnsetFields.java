package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.core.editing.forms.KeyFields;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;

/**
 * Hides the unset fields and parameters of a section behind one check box, so that a form leads with what is set or
 * {@link KeyFields matters}.
 */
final class UnsetFields {
	/** Fewer fields take hardly more room than the check box. */
	private static final int LEAST_HIDDEN = 3;
	private static final int MOST_NAMED = 20;
	private static final int INDENT = 18;

	private final FormSection section;
	private final List<FieldFrame> frames = new ArrayList<>();
	/** Null in a section without a table of parameters. */
	private OptionTable table;
	private Button toggle;

	UnsetFields(FormSection section) {
		this.section = section;
	}

	void add(FieldFrame frame) {
		frames.add(frame);
		frame.last().addDisposeListener(_ -> frames.remove(frame));
	}

	void add(OptionTable parameters) {
		table = parameters;
	}

	/** Whether the user has asked to see everything. */
	boolean isOpen() {
		return toggle != null && toggle.getSelection();
	}

	/** Call it once all the fields of a page are refreshed. */
	static void arrange(List<Field> fields) {
		Set<UnsetFields> sections = new LinkedHashSet<>();
		for (Field field : fields) {
			FieldFrame.around(field).ifPresent(frame -> sections.add(frame.section().unsetFields()));
			if (field instanceof OptionTable parameters) {
				sections.add(parameters.section().unsetFields());
			}
		}
		sections.forEach(UnsetFields::arrange);
	}

	private void arrange() {
		List<FieldFrame> offered = frames.stream().filter(FieldFrame::isOffered).toList();
		if (offered.isEmpty() && section.target().get().isEmpty()) {
			return;
		}
		List<String> parameters = table == null ? List.of() : table.unsetParameters();
		List<FieldFrame> unset = offered.stream().filter(FieldFrame::canBeHidden).toList();
		// A form is never left empty.
		boolean folds = (unset.size() >= LEAST_HIDDEN || !parameters.isEmpty()) && unset.size() < offered.size();
		// A missing value is reported at the element's name, and must be in view for as long as it is missing.
		boolean mayLack = offered.stream().anyMatch(frame -> frame.hasError() && !frame.property().isOptional());
		List<String> hidden = new ArrayList<>();
		for (FieldFrame frame : offered) {
			if (!folds || !unset.contains(frame) || frame.hasFocus() && !isOpen()) {
				frame.keepShown();
			} else if (!mayLack) {
				hidden.add(frame.name());
			}
			frame.setShown(!frame.canBeHidden() || isOpen() || mayLack);
		}
		hidden.addAll(parameters);
		if (!hidden.isEmpty()) {
			label(hidden);
		}
		if (toggle != null) {
			section.showRow(!hidden.isEmpty(), toggle);
		}
	}

	private void label(List<String> hidden) {
		if (toggle == null) {
			toggle = section.toolkit().createButton(section.grid(), "", SWT.CHECK);
			toggle.setData("org.clusterwright.id", (frames.isEmpty() ? table.id() : frames.getFirst().id()) + ".unset");
			if (table == null) {
				toggle.moveBelow(frames.getLast().last());
			} else {
				toggle.moveAbove(table.area());
			}
			GridDataFactory.fillDefaults().span(FormSection.COLUMNS, 1).indent(INDENT, 0).applyTo(toggle);
			toggle.addListener(SWT.Selection, _ -> section.page().rebind());
			// The section is laid out again when the box is shown.
			toggle.setVisible(false);
		}
		String text = hidden.size() == 1 ? OutlineMessages.showOne : NLS.bind(OutlineMessages.showUnset, hidden.size());
		String names = String.join(", ", hidden.subList(0, Math.min(hidden.size(), MOST_NAMED)))
				+ (hidden.size() > MOST_NAMED ? ", \u2026" : "");
		if (!text.equals(toggle.getText()) || !names.equals(toggle.getToolTipText())) {
			toggle.setText(text);
			toggle.setToolTipText(names);
		}
	}
}
