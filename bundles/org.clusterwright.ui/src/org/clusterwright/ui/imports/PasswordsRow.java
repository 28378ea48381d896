package org.clusterwright.ui.imports;

import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.output.write.SecretFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;

/** Offers to save the passwords that were found. Nothing is written unless the user asks for it. */
final class PasswordsRow {

	private final Button wanted;
	private final NewFile target;
	private Map<String, String> passwords = Map.of();

	PasswordsRow(Composite grid, Runnable onChange) {
		wanted = ImportPage.button(grid, SWT.CHECK, Messages.save_passwords, "savePasswords", onChange);
		target = new NewFile(grid, "passwords", onChange);
		wanted.addListener(SWT.Selection, e -> target.setEnabled(isWanted()));
	}

	void offer(Map<String, String> found, File design) {
		passwords = found;
		wanted.setEnabled(!found.isEmpty());
		target.setEnabled(isWanted());
		target.suggest(design.getPath().replaceFirst("\\.cluster$", ""), ".secrets");
	}

	private boolean isWanted() {
		return wanted.getSelection() && !passwords.isEmpty();
	}

	Optional<String> problem() {
		return isWanted() ? target.problem() : Optional.empty();
	}

	void save() throws IOException {
		if (isWanted()) {
			SecretFile.create(target.file().toPath(), passwords);
		}
	}
}
