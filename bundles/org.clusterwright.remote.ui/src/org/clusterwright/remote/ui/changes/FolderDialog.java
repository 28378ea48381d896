package org.clusterwright.remote.ui.changes;

import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.PathField;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;

/** Asks for the collected folder that the nodes get their packages from. An empty field means none. */
final class FolderDialog extends AreaDialog {
	private final Optional<Path> proposed;
	private PathField field;
	private Optional<Path> folder = Optional.empty();

	FolderDialog(Shell parent, Optional<Path> proposed) {
		super(parent, Messages.folderTitle, 3);
		this.proposed = proposed;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.folderTitle);
		setMessage(Messages.folderMessage);
		field = PathField.directory(area, Messages.folderLabel, "changes.folder",
				proposed.map(Path::toString).orElse(""));
		field.text().setMessage(Messages.folderHint);
		field.text().addListener(SWT.Modify, _ -> setErrorMessage(null));
	}

	@Override
	protected void okPressed() {
		Optional<String> complaint = field.complaintOfDirectory();
		if (complaint.isPresent()) {
			setErrorMessage(complaint.get());
			return;
		}
		folder = field.path();
		super.okPressed();
	}

	Optional<Path> folder() {
		return folder;
	}
}
