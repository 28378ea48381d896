package org.clusterwright.core.editing.session;

import java.util.List;
import org.clusterwright.dsl.ide.Replacement;
import org.eclipse.jface.text.BadLocationException;
import org.eclipse.jface.text.IDocument;
import org.eclipse.text.edits.MultiTextEdit;
import org.eclipse.text.edits.ReplaceEdit;
import org.eclipse.text.undo.DocumentUndoManagerRegistry;
import org.eclipse.text.undo.IDocumentUndoManager;

/** Applies replacements to a document as one change of the undo history. */
public final class DocumentEdit {
	private DocumentEdit() {
	}

	/** Gives a document another text by replacing only what differs, so that scroll position and selection stay, and undo selects no more than that. */
	public static void show(IDocument document, String next) {
		String before = document.get();
		int shorter = Math.min(before.length(), next.length());
		int head = 0;
		while (head < shorter && before.charAt(head) == next.charAt(head)) {
			head++;
		}
		int tail = 0;
		while (tail < shorter - head && before.charAt(before.length() - 1 - tail) == next.charAt(next.length() - 1 - tail)) {
			tail++;
		}
		if (head < before.length() || head < next.length()) {
			try {
				// One replacement is one step by itself, and may be a part of a larger one.
				document.replace(head, before.length() - head - tail, next.substring(head, next.length() - tail));
			} catch (BadLocationException e) {
				throw new IllegalStateException("the difference of two texts is inside them", e);
			}
		}
	}

	public static void apply(IDocument document, List<Replacement> replacements) {
		MultiTextEdit whole = new MultiTextEdit();
		replacements.forEach(r -> whole.addChild(new ReplaceEdit(r.offset(), r.length(), r.text())));
		// Present when an editor is open on the document.
		IDocumentUndoManager undo = DocumentUndoManagerRegistry.getDocumentUndoManager(document);
		if (undo != null) {
			undo.beginCompoundChange();
		}
		try {
			whole.apply(document);
		} catch (BadLocationException e) {
			throw new IllegalStateException("the edit speaks of another text", e);
		} finally {
			if (undo != null) {
				undo.endCompoundChange();
			}
		}
	}
}
