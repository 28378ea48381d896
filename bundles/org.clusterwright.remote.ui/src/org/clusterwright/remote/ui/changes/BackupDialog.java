package org.clusterwright.remote.ui.changes;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.PathField;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks for a backup's file and its passphrase, to take one or to restore it. */
final class BackupDialog extends AreaDialog {
	private final Optional<Path> proposed;
	private PathField field;
	private Text first;
	private Text second;
	private Path file;
	private String passphrase;

	/** @param proposed the file for a new backup; empty for a restore */
	BackupDialog(Shell parent, String title, Optional<Path> proposed) {
		super(parent, title, 3);
		this.proposed = proposed;
	}

	@Override
	protected void fill(Composite area) {
		boolean isNew = proposed.isPresent();
		setTitle(isNew ? Messages.backupHeading : Messages.restoreHeading);
		setMessage(isNew ? Messages.backupMessage : Messages.restoreMessage);
		field = isNew ? PathField.newFile(area, Messages.backupFile, "backup.file", proposed.get().toString())
				: PathField.file(area, Messages.backupFile, "backup.file", "");
		field.text().addListener(SWT.Modify, _ -> setErrorMessage(null));
		first = passphrase(area, Messages.backupPassphrase, "backup.passphrase");
		second = isNew ? passphrase(area, Messages.backupRepeat, "backup.repeat") : first;
	}

	private Text passphrase(Composite area, String label, String id) {
		new Label(area, SWT.NONE).setText(label);
		Text text = new Text(area, SWT.BORDER | SWT.PASSWORD);
		text.setData("org.clusterwright.id", id);
		text.addListener(SWT.Modify, _ -> setErrorMessage(null));
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(text);
		return text;
	}

	@Override
	protected void okPressed() {
		Optional<String> complaint = complaint();
		if (complaint.isPresent()) {
			setErrorMessage(complaint.get());
			return;
		}
		file = field.path().orElseThrow();
		passphrase = first.getText();
		super.okPressed();
	}

	private Optional<String> complaint() {
		try {
			Optional<Path> path = field.path().filter(Path::isAbsolute);
			if (path.isEmpty()) {
				return Optional.of(Messages.backupNoFile);
			} else if (proposed.isPresent()) {
				BackupFile.requireNew(path.get());
			} else if (field.complaintOfFile().isPresent()) {
				return field.complaintOfFile();
			}
		} catch (InvalidPathException e) {
			return Optional.of(e.getReason());
		} catch (IOException e) {
			return Optional.of(IoMessages.of(e));
		}
		if (first.getText().isEmpty()) {
			return Optional.of(Messages.backupNoPassphrase);
		}
		return first.getText().equals(second.getText()) ? Optional.empty() : Optional.of(Messages.backupMismatch);
	}

	Path file() {
		return file;
	}

	String passphrase() {
		return passphrase;
	}
}
