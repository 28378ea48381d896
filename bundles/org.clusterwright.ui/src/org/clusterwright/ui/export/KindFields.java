package org.clusterwright.ui.export;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.ui.PathField;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** Asks whether the bundles are for a first installation or for a change, and what a change starts from. */
final class KindFields {
	private static final int INDENT = 20;

	private final Button first;
	private final Button change;
	private final Composite details;
	private final PathField since;

	/** @param suggested preselects a change since that path */
	KindFields(Composite page, Optional<Path> suggested, Runnable check) {
		Composite area = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).span(3, 1).applyTo(area);
		GridLayoutFactory.fillDefaults().extendedMargins(0, 0, 0, 8).applyTo(area);
		first = choice(area, ExportMessages.first, "export.first");
		first.setSelection(suggested.isEmpty());
		change = choice(area, ExportMessages.change, "export.change");
		change.setSelection(suggested.isPresent());
		details = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).indent(INDENT, 0).applyTo(details);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(details);
		since = PathField.file(details, ExportMessages.since, "export.since", suggested.map(Path::toString).orElse(""));
		since.text().setMessage(ExportMessages.sinceHint);
		since.text().addListener(SWT.Modify, e -> check.run());
		Label note = new Label(details, SWT.NONE);
		note.setText(ExportMessages.changeNote);
		GridDataFactory.fillDefaults().span(3, 1).applyTo(note);
		change.addListener(SWT.Selection, e -> {
			enable();
			check.run();
		});
		enable();
	}

	private static Button choice(Composite area, String title, String id) {
		Button button = new Button(area, SWT.RADIO);
		button.setText(title);
		button.setData("org.clusterwright.id", id);
		return button;
	}

	private void enable() {
		for (Control control : details.getChildren()) {
			control.setEnabled(change.getSelection());
		}
	}

	void setFocus() {
		(change.getSelection() ? change : first).setFocus();
	}

	Optional<String> complaint() {
		try {
			return change.getSelection() && since.path().isEmpty() ? Optional.of(ExportMessages.sinceEmpty)
					: Optional.empty();
		} catch (InvalidPathException e) {
			return Optional.of(e.getReason());
		}
	}

	/** Empty for a first installation. */
	Optional<Path> since() {
		return change.getSelection() ? since.path() : Optional.empty();
	}
}
