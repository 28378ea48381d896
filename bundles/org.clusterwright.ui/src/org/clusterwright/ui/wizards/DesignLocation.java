package org.clusterwright.ui.wizards;

import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.design.Baselines;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.DesignFolder;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.texteditor.ITextEditor;
import org.eclipse.ui.texteditor.ITextEditorExtension6;

/** The field for the file of a new design, anywhere on disk. It follows the design's name until the user changes it. */
final class DesignLocation {
	private static final String EXTENSION = "." + DesignFiles.EXTENSION;

	private final Text text;
	private String suggested = "";

	DesignLocation(Composite parent, String id, Runnable onChange) {
		Composite row = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(row);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		new Label(row, SWT.NONE).setText(Messages.file);
		text = new Text(row, SWT.BORDER);
		text.setData(AnswerField.ID, id);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT).applyTo(text);
		text.addListener(SWT.Modify, e -> onChange.run());
		text.addListener(SWT.FocusIn, e -> text.selectAll());
		Button browse = new Button(row, SWT.PUSH);
		browse.setText(Messages.file_browse);
		browse.addListener(SWT.Selection, e -> {
			FileDialog dialog = new FileDialog(text.getShell(), SWT.SAVE);
			dialog.setFilterPath(file().getParent());
			dialog.setFileName(file().getName());
			Optional.ofNullable(dialog.open()).ifPresent(text::setText);
		});
	}

	void suggest(String name) {
		Path free = DesignFolder.freeFile(name);
		if (text.getText().equals(suggested) && !suggested.equals(free.toString())) {
			suggested = free.toString();
			text.setText(suggested);
		}
	}

	private File file() {
		String typed = text.getText().strip().replaceFirst("^~(?=[/\\\\])",
				Matcher.quoteReplacement(System.getProperty("user.home")));
		return new File(typed.endsWith(EXTENSION) ? typed : typed + EXTENSION);
	}

	Optional<String> problem() {
		if (!file().isAbsolute() || file().getName().equals(EXTENSION)) {
			return Optional.of(Messages.file_relative);
		}
		return file().exists() ? Optional.of(NLS.bind(Messages.file_exists, file())) : Optional.empty();
	}

	void setFocus() {
		text.setFocus();
	}

	/** Creates and opens the file, or tells the user why not. */
	boolean create(String design) {
		try {
			NewDesign.save(design, file().toPath());
			IWorkbenchPage page = PlatformUI.getWorkbench().getActiveWorkbenchWindow().getActivePage();
			IEditorPart editor = DesignFiles.open(file().toPath(), page);
			Baselines.created(editor.getEditorInput().getAdapter(IFile.class), design);
			// Its longest lines do not fit beside the generated files.
			if (editor.getAdapter(ITextEditor.class) instanceof ITextEditorExtension6 source) {
				source.setWordWrap(true);
			}
			DesignFiles.showOverview(editor);
			return true;
		} catch (IOException e) {
			MessageDialog.openError(text.getShell(), Messages.file_failed, IoMessages.of(e));
		} catch (CoreException | InvalidPathException e) {
			MessageDialog.openError(text.getShell(), Messages.file_failed, e.getMessage());
		}
		return false;
	}
}
