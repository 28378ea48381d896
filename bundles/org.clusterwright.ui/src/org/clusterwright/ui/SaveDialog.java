package org.clusterwright.ui;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;

/** Asks for the full path of a file to write, and for confirmation if it exists. */
public final class SaveDialog extends AreaDialog {
	private final String title;
	private final String message;
	private final Path proposed;
	private PathField field;
	private Path chosen;

	private SaveDialog(Shell parent, String title, String message, Path proposed) {
		super(parent, title, 3);
		this.title = title;
		this.message = message;
		this.proposed = proposed;
	}

	/** The answer always has the extension of {@code proposed}. */
	public static Optional<Path> ask(Shell parent, String title, String message, Path proposed) {
		SaveDialog dialog = new SaveDialog(parent, title, message, proposed);
		dialog.open();
		return Optional.ofNullable(dialog.chosen);
	}

	@Override
	protected void fill(Composite area) {
		setTitle(title);
		setMessage(message);
		field = PathField.newFile(area, Messages.saveAs_file, "saveAs.file", proposed.toString());
		field.text().addListener(SWT.Modify, e -> setErrorMessage(null));
		int end = proposed.toString().length();
		field.text().setSelection(end - proposed.getFileName().toString().length(), end - extension().length());
	}

	private String extension() {
		return proposed.getFileName().toString().replaceFirst("^.*(?=\\.)|^.*", "");
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		super.createButtonsForButtonBar(parent);
		getButton(OK).setText(Messages.saveAs_save);
	}

	@Override
	protected void okPressed() {
		try {
			field.path().map(proposed::resolveSibling).ifPresent(p -> accept(p.toString().endsWith(extension()) || Files.isDirectory(p) ? p : Path.of(p + extension())));
		} catch (InvalidPathException e) {
			setErrorMessage(e.getReason());
		}
	}

	private void accept(Path file) {
		if (Files.isDirectory(file)) {
			setErrorMessage(NLS.bind(Messages.saveAs_folder, file));
		} else if (!Files.isDirectory(file.getParent())) {
			setErrorMessage(NLS.bind(Messages.generate_noParent, file.getParent()));
		} else if (!Files.exists(file) || DecisionDialog.confirms(getShell(), title, NLS.bind(Messages.saveAs_exists, file), Messages.saveAs_replace)) {
			chosen = file;
			super.okPressed();
		}
	}
}
