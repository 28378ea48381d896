package org.clusterwright.ui.problems;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.filebuffers.FileBuffers;
import org.eclipse.core.filebuffers.ITextFileBuffer;
import org.eclipse.core.filebuffers.ITextFileBufferManager;
import org.eclipse.core.filebuffers.LocationKind;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IMarker;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.jface.text.Position;
import org.eclipse.ui.texteditor.AbstractMarkerAnnotationModel;

/**
 * The text of a design's file as editors share it, with what is typed and not saved, and where a marker is in it now.
 *
 * @param at absent where what was marked is gone
 */
record DesignText(IFile file, String text, Optional<Position> at) {

	static Optional<DesignText> of(IMarker marker) {
		if (!(marker.getResource() instanceof IFile file) || !file.exists()) {
			return Optional.empty();
		}
		ITextFileBufferManager buffers = FileBuffers.getTextFileBufferManager();
		try {
			buffers.connect(file.getFullPath(), LocationKind.IFILE, new NullProgressMonitor());
			try {
				ITextFileBuffer buffer = buffers.getTextFileBuffer(file.getFullPath(), LocationKind.IFILE);
				return Optional.of(new DesignText(file, buffer.getDocument().get(), position(buffer, marker)));
			} finally {
				buffers.disconnect(file.getFullPath(), LocationKind.IFILE, new NullProgressMonitor());
			}
		} catch (CoreException e) {
			ILog.of(DesignText.class).log(e.getStatus());
			return Optional.empty();
		}
	}

	private static Optional<Position> position(ITextFileBuffer buffer, IMarker marker) {
		Position now = buffer.getAnnotationModel() instanceof AbstractMarkerAnnotationModel model ? model.getMarkerPosition(marker) : null;
		return Optional.ofNullable(now).filter(p -> !p.isDeleted());
	}

	/** What the rules say of the text; to be called off the UI thread. */
	ParsedDesign checked(BooleanSupplier cancelled) {
		return DesignServices.language().validate(text, cancelled);
	}

	/** Writes an edit of this text into the file: saved at once, unless an editor has changes of its own that are not saved. False where the text is another by now. On the UI thread. */
	boolean apply(EditResult.Edited edit, IProgressMonitor monitor) throws CoreException {
		ITextFileBufferManager buffers = FileBuffers.getTextFileBufferManager();
		buffers.connect(file.getFullPath(), LocationKind.IFILE, monitor);
		try {
			ITextFileBuffer buffer = buffers.getTextFileBuffer(file.getFullPath(), LocationKind.IFILE);
			if (!buffer.getDocument().get().equals(text)) {
				return false;
			}
			boolean clean = !buffer.isDirty();
			DocumentEdit.apply(buffer.getDocument(), edit.replacements());
			if (clean) {
				buffer.commit(monitor, false);
			}
			return true;
		} finally {
			buffers.disconnect(file.getFullPath(), LocationKind.IFILE, monitor);
		}
	}
}
