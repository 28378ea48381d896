package org.clusterwright.ui.editor.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.SaveDialog;
import org.clusterwright.ui.design.DesignFiles;
import org.eclipse.core.filebuffers.FileBuffers;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IEditorInput;
import org.eclipse.ui.IURIEditorInput;
import org.eclipse.ui.part.FileEditorInput;

/** Saves a design anywhere on disk. The platform's own dialog only offers workspace projects. */
final class SaveAs {
	private SaveAs() {
	}

	/** Returns the input for the new file, if one was written. */
	static Optional<IEditorInput> run(SourcePage page, IProgressMonitor monitor) {
		Shell shell = page.getSite().getShell();
		Path current = page.getEditorInput() instanceof IURIEditorInput input && input.getURI() != null ? Path.of(input.getURI())
				: Path.of(System.getProperty("user.home"), page.getEditorInput().getName());
		Path target = SaveDialog.ask(shell, Messages.saveAs_title, Messages.saveAs_message, current).orElse(null);
		if (target == null) {
			monitor.setCanceled(true);
			return Optional.empty();
		}
		try {
			if (target.equals(current)) {
				page.getDocumentProvider().saveDocument(monitor, page.getEditorInput(), page.document(), true);
				return Optional.empty();
			}
			if (isOpen(target)) {
				throw new IOException(Messages.saveAs_open);
			}
			FileReplacement.put(target, page.document().get().getBytes(StandardCharsets.UTF_8));
			return Optional.of(new FileEditorInput(DesignFiles.inWorkspace(target, null)));
		} catch (IOException | CoreException e) {
			MessageDialog.openError(shell, Messages.saveAs_title, NLS.bind(Messages.save_failed, target, e.getMessage()));
			monitor.setCanceled(true);
			return Optional.empty();
		}
	}

	private static boolean isOpen(Path file) {
		return Stream.of(FileBuffers.getTextFileBufferManager().getFileBuffers())
				.anyMatch(buffer -> buffer.getFileStore() != null && file.toUri().equals(buffer.getFileStore().toURI()));
	}
}
