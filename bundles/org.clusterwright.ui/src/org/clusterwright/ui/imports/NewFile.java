package org.clusterwright.ui.imports;

import java.io.File;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Text;

/** A field for the path of a file that must not exist yet: the import never replaces anything. Fills three columns. */
final class NewFile {

	private final Text text;
	private final Button browse;
	private String suggested = "";

	/** The caller has made the label in the first column. */
	NewFile(Composite grid, String id, Runnable onChange) {
		text = ImportPage.identified(new Text(grid, SWT.BORDER), id);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT).applyTo(text);
		text.addListener(SWT.Modify, e -> onChange.run());
		browse = ImportPage.button(grid, SWT.PUSH, Messages.save_browse, id + ".browse", this::browse);
	}

	static Composite grid(Composite parent) {
		Composite grid = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(grid);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(grid);
		return grid;
	}

	/** A leading tilde stands for the home directory. */
	static File expanded(String typed) {
		return new File(typed.strip().replaceFirst("^~(?=[/\\\\]|$)",
				Matcher.quoteReplacement(System.getProperty("user.home"))));
	}

	private void browse() {
		FileDialog dialog = new FileDialog(text.getShell(), SWT.SAVE);
		dialog.setFilterPath(file().getParent());
		dialog.setFileName(file().getName());
		Optional.ofNullable(dialog.open()).ifPresent(text::setText);
	}

	/** Fills in a name that is free, unless the user has typed one. */
	void suggest(String stem, String extension) {
		if (text.getText().equals(suggested)) {
			suggested = IntStream.iterate(1, i -> i + 1).mapToObj(i -> stem + (i == 1 ? "" : "-" + i) + extension).filter(name -> !new File(name).exists())
					.findFirst().orElseThrow();
			text.setText(suggested);
		}
	}

	File file() {
		return expanded(text.getText());
	}

	Optional<String> problem() {
		File file = file();
		if (!file.isAbsolute()) {
			return Optional.of(Messages.save_notAbsolute);
		}
		if (file.exists()) {
			return Optional.of(NLS.bind(Messages.save_exists, file));
		}
		// The suggested folder is created with the design. Any other that is missing may be a typo.
		boolean isSuggested = file.getParent().equals(new File(suggested).getParent());
		return isSuggested || file.getParentFile().isDirectory() ? Optional.empty()
				: Optional.of(NLS.bind(Messages.save_noFolder, file.getParent()));
	}

	void setEnabled(boolean enabled) {
		text.setEnabled(enabled);
		browse.setEnabled(enabled);
	}

	void setFocus() {
		text.setFocus();
	}
}
