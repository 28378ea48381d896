package org.clusterwright.ui.design;

import java.util.Optional;
import org.eclipse.core.commands.operations.AbstractOperation;
import org.eclipse.core.commands.operations.IUndoableOperation;
import org.eclipse.core.commands.operations.OperationHistoryFactory;
import org.eclipse.jface.text.IDocument;
import org.eclipse.text.undo.DocumentUndoManagerRegistry;
import org.eclipse.text.undo.IDocumentUndoManager;

/** The last step in the history of a design's document, which its pages and the files beside share. */
public final class DesignHistory {
	private DesignHistory() {
	}

	/** What undo would take back now. */
	public static Optional<IUndoableOperation> last(IDocument document) {
		IDocumentUndoManager manager = document == null ? null : DocumentUndoManagerRegistry.getDocumentUndoManager(document);
		return Optional.ofNullable(manager).map(m -> OperationHistoryFactory.getOperationHistory().getUndoOperation(m.getUndoContext()));
	}

	/** Whether there is something to undo, or to redo. */
	public static boolean hasStep(IDocument document, boolean isRedo) {
		return Optional.ofNullable(document).map(DocumentUndoManagerRegistry::getDocumentUndoManager)
				.filter(manager -> isRedo ? manager.redoable() : manager.undoable()).isPresent();
	}

	/** Lets the menu say what the last step was; the platform calls every change typing. */
	public static void name(IDocument document, String step) {
		last(document).filter(AbstractOperation.class::isInstance).ifPresent(o -> {
			((AbstractOperation) o).setLabel(step);
			OperationHistoryFactory.getOperationHistory().operationChanged(o);
		});
	}
}
