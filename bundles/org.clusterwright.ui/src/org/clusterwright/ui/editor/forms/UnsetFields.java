package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;

/** Hides the unset fields of a section behind a check box, so that a form leads with what is set or required. */
final class UnsetFields {
	/** Fewer fields take hardly more room than the check box. */
	private static final int LEAST_HIDDEN = 3;
	private static final int INDENT = 18;

	private final FormSection section;
	private final List<FieldFrame> frames = new ArrayList<>();
	private Button toggle;

	UnsetFields(FormSection section) {
		this.section = section;
	}

	void add(FieldFrame frame) {
		frames.add(frame);
		frame.last().addDisposeListener(e -> frames.remove(frame));
	}

	/** Call it once all the fields of a page are refreshed. */
	static void arrange(List<Field> fields) {
		Set<UnsetFields> sections = new LinkedHashSet<>();
		for (Field field : fields) {
			FieldFrame.around(field).ifPresent(frame -> sections.add(frame.section().unsetFields()));
		}
		sections.forEach(UnsetFields::arrange);
	}

	private void arrange() {
		List<FieldFrame> offered = frames.stream().filter(FieldFrame::isOffered).toList();
		if (offered.isEmpty() && section.target().get().isEmpty()) {
			return;
		}
		List<FieldFrame> unset = offered.stream().filter(FieldFrame::canBeHidden).toList();
		// A form is never left empty. A missing value is reported at the element's name, and must stay in view.
		boolean folds = unset.size() >= LEAST_HIDDEN && unset.size() < offered.size()
				&& offered.stream().noneMatch(FieldFrame::hasProblem);
		if (folds) {
			label(unset);
		}
		for (FieldFrame frame : offered) {
			if (!folds || !unset.contains(frame)) {
				frame.keepShown();
			}
			frame.setShown(!frame.canBeHidden() || toggle.getSelection());
		}
		if (toggle != null) {
			section.showRow(folds, toggle);
		}
	}

	private void label(List<FieldFrame> unset) {
		if (toggle == null) {
			toggle = section.toolkit().createButton(section.grid(), "", SWT.CHECK);
			toggle.setData("org.clusterwright.id", frames.getFirst().id() + ".unset");
			toggle.moveBelow(frames.getLast().last());
			GridDataFactory.fillDefaults().span(FormSection.COLUMNS, 1).indent(INDENT, 0).applyTo(toggle);
			toggle.addListener(SWT.Selection, e -> section.page().rebind());
			section.page().rowsChanged();
		}
		String names = unset.stream().map(FieldFrame::name).collect(Collectors.joining("\n"));
		if (!names.equals(toggle.getToolTipText())) {
			toggle.setText(NLS.bind(OutlineMessages.showUnset, unset.size()));
			toggle.setToolTipText(names);
		}
	}
}
