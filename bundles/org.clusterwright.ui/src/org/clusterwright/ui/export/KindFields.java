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
import org.eclipse.swt.widgets.Listener;

/** Asks whether the bundles are for a first installation or for a change, and what a change starts from. */
final class KindFields {
	private static final int INDENT = 20;

	private final Button first;
	private final Button change;
	private final Composite details;
	private final PathField since;

	/**
	 * @param earlier an earlier export. Only the user knows whether it was installed, so no answer is then preselected.
	 */
	KindFields(Composite page, Optional<Path> earlier, Runnable check) {
		Composite area = Question.ask(page, ExportMessages.installed, 1);
		first = Question.answer(area, ExportMessages.first, "export.first");
		first.setSelection(earlier.isEmpty());
		change = Question.answer(area, ExportMessages.change, "export.change");
		details = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).indent(INDENT, 0).applyTo(details);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(details);
		since = PathField.file(details, ExportMessages.since, "export.since", earlier.map(Path::toString).orElse(""));
		since.text().setMessage(ExportMessages.sinceHint);
		since.text().addListener(SWT.Modify, _ -> check.run());
		Listener answered = _ -> {
			enable();
			check.run();
		};
		first.addListener(SWT.Selection, answered);
		change.addListener(SWT.Selection, answered);
		enable();
	}

	/** Takes over the answer of a wizard that had to begin again. */
	void answer(boolean isChange) {
		first.setSelection(!isChange);
		change.setSelection(isChange);
		enable();
	}

	boolean isFirst() {
		return first.getSelection();
	}

	boolean isAnswered() {
		return first.getSelection() || change.getSelection();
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
