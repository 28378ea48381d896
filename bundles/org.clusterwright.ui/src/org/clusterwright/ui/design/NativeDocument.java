package org.clusterwright.ui.design;

import org.clusterwright.core.editing.session.DocumentEdit;
import org.eclipse.jface.text.Document;
import org.eclipse.jface.text.IDocument;
import org.eclipse.text.undo.DocumentUndoManagerRegistry;
import org.eclipse.text.undo.IDocumentUndoManager;

/** The text of one generated file, with the history of what was typed into it, which is kept while another file is shown. */
final class NativeDocument implements AutoCloseable {
	private final IDocument text;
	private final IDocumentUndoManager history;
	private String generated;
	private boolean showing;

	NativeDocument(String generated) {
		this.generated = generated;
		text = new Document(generated);
		DocumentUndoManagerRegistry.connect(text);
		history = DocumentUndoManagerRegistry.getDocumentUndoManager(text);
		history.connect(this);
	}

	IDocument text() {
		return text;
	}

	/** What the design makes. */
	String generated() {
		return generated;
	}

	void generated(String next) {
		generated = next;
	}

	/** Whether the program and not the user changes the text now. */
	boolean isShowing() {
		return showing;
	}

	/** Gives the document a text that nobody typed just now. Only what differs is replaced, so that scroll position and selection stay. */
	void show(String next) {
		if (text.get().equals(next)) {
			return;
		}
		showing = true;
		try {
			DocumentEdit.show(text, next);
		} finally {
			showing = false;
		}
		forget();
	}

	/** Forgets what was typed: it led to a text that is no longer there. */
	void forget() {
		history.reset();
	}

	@Override
	public void close() {
		history.disconnect(this);
		DocumentUndoManagerRegistry.disconnect(text);
	}
}
