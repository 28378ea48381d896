package org.clusterwright.ui.preview;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.lines.Editability;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.NativeDrafts;
import org.eclipse.core.commands.operations.IUndoableOperation;
import org.eclipse.jface.text.Document;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.ITextOperationTarget;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.events.VerifyEvent;

/**
 * Editing of the native file that a pane shows. What is typed is a draft of the file until it is applied: then the design edit that it means is worked out
 * in the background, shown, and made as one step of the design's history, or the reason why there is none is shown and the draft stays.
 */
final class NativeEditing {
	private final GeneratedPane pane;
	private final EditBar bar;
	private final NativeText text;
	private final CibForm form;
	private boolean working;
	private volatile boolean canceled;
	/** The last draft that became an edit of the design. */
	private IUndoableOperation applied;
	/** Said until the next key: why an applied draft came to nothing. */
	private String note;

	NativeEditing(GeneratedPane pane, EditBar bar, NativeText text, CibForm form) {
		this.form = form;
		this.pane = pane;
		this.bar = bar;
		this.text = text;
		bar.onApply(this::apply);
		bar.onDiscard(this::discard);
		bar.hide();
		text.onChange(this::changed);
		text.viewer().appendVerifyKeyListener(this::key);
		text.widget().setData(FieldCommand.HISTORY, new History());
	}

	/** The document of the shown file: what the user made of it and did not apply, else what the design makes. */
	IDocument document() {
		GeneratedPane.Shown shown = pane.shown().orElseThrow();
		String generated = form.file().content().text();
		return drafts().map(d -> d.document(shown.ref(), generated)).orElseGet(() -> new Document(generated));
	}

	boolean isEdited() {
		return current().isPresent();
	}

	/** Says what can be done with the shown file. */
	void refresh() {
		Optional<GeneratedPane.Shown> shown = pane.shown();
		boolean open = pane.edited().isPresent();
		text.viewer().setEditable(shown.isPresent() && open && !working);
		form.setEdited(isEdited());
		if (shown.isEmpty() || form.file() == null) {
			bar.hide();
			return;
		}
		Optional<NativeDrafts.Draft> draft = current();
		String generated = form.file().content().text();
		String state = draft.map(d -> d.base().equals(generated) ? Messages.native_edited : Messages.native_editedOld).orElse(open ? hint(shown.get().file()) : Messages.native_closed);
		bar.show(working ? Messages.native_working : note != null && draft.isPresent() ? note : state, draft.isPresent(), !working);
	}

	private static String hint(NativeFile file) {
		return switch (Editability.of(file)) {
			case LINES -> Messages.native_hint;
			case SETTINGS -> Messages.native_hintSettings;
			case VALUES -> Messages.native_hintValues;
		};
	}

	private void changed() {
		if (pane.shown().isPresent() && drafts().isPresent()) {
			note = null;
			text.setEdited(isEdited());
			refresh();
		}
	}

	private void key(VerifyEvent event) {
		canceled |= event.keyCode == SWT.ESC;
		if (isEdited() && !working && (event.keyCode == SWT.CR || event.keyCode == SWT.KEYPAD_CR) && event.stateMask == SWT.MOD1) {
			event.doit = false;
			apply();
		}
	}

	private void discard() {
		pane.shown().ifPresent(s -> drafts().ifPresent(d -> d.discard(s.ref())));
		pane.showAgain();
		text.widget().setFocus();
	}

	private void apply() {
		Optional<NativeDrafts.Draft> draft = current();
		Optional<ClusterSession> session = pane.session();
		Optional<EditedDesign> design = pane.edited();
		if (draft.isEmpty() || session.isEmpty() || design.isEmpty() || working) {
			return;
		}
		FileRef file = pane.shown().orElseThrow().ref();
		working = true;
		note = null;
		refresh();
		canceled = false;
		session.get().ask(now -> answer(now, file, draft.get()), answer -> {
			working = false;
			if (!text.widget().isDisposed()) {
				refresh();
				answer.filter(a -> !canceled).ifPresent(a -> show(a, session.get(), design.get()));
			}
		});
	}

	private Optional<DraftAnswer> answer(String design, FileRef file, NativeDrafts.Draft draft) {
		try {
			return Optional.of(DraftAnswer.of(design, file, draft, () -> canceled));
		} catch (CancellationException e) {
			return Optional.empty();
		}
	}

	private void show(DraftAnswer answer, ClusterSession session, EditedDesign design) {
		switch (answer.ask(text.widget().getShell())) {
			case DraftAnswer.Next.Nothing nothing -> discard();
			case DraftAnswer.Next.Edit edit -> answer.make(edit.proposal(), session, r -> made(answer.file(), r, design));
			case DraftAnswer.Next.Stay stay -> text.widget().setFocus();
			case DraftAnswer.Next.InFile in -> reveal(in.place());
			case DraftAnswer.Next.InDesign in -> design.reveal(in.place());
		}
	}

	void reveal(Place place) {
		int length = text.content().length();
		int offset = Math.min(place.offset(), length);
		text.viewer().setSelectedRange(offset, Math.min(place.length(), length - offset));
		text.viewer().revealRange(offset, 0);
		text.widget().setFocus();
	}

	private void made(FileRef file, EditResult result, EditedDesign design) {
		switch (result) {
			case EditResult.Edited edited -> {
				design.drafts().applied(file);
				DesignHistory.name(design.document(), NLS.bind(Messages.native_step, file.path().substring(file.path().lastIndexOf('/') + 1)));
				applied = DesignHistory.last(design.document()).orElse(null);
			}
			case EditResult.Rejected rejected -> note = rejected.reason();
		}
		if (!text.widget().isDisposed()) {
			refresh();
			text.widget().setFocus();
		}
	}

	private Optional<NativeDrafts> drafts() {
		return pane.edited().map(EditedDesign::drafts);
	}

	Optional<NativeDrafts.Draft> current() {
		return pane.shown().flatMap(s -> drafts().flatMap(d -> d.of(s.ref())));
	}

	/** Undo and redo in the file: what was typed; before that the edit of the design that it became, while that is the last; the draft that was thrown away; and then the design's history. */
	private final class History implements ITextOperationTarget {
		private boolean isApplied(int operation) {
			return operation == UNDO && applied != null && !text.viewer().canDoOperation(UNDO) && pane.edited().flatMap(d -> DesignHistory.last(d.document())).filter(o -> o == applied).isPresent();
		}

		private boolean isRestoring(int operation) {
			return operation == UNDO && !text.viewer().canDoOperation(UNDO) && pane.shown().filter(s -> drafts().filter(d -> d.canRestore(s.ref())).isPresent()).isPresent();
		}

		@Override
		public boolean canDoOperation(int operation) {
			return text.viewer().canDoOperation(operation) || isRestoring(operation) || isInDesign(operation);
		}

		private boolean isInDesign(int operation) {
			return (operation == UNDO || operation == REDO) && !isEdited() && !text.viewer().canDoOperation(operation)
					&& pane.edited().filter(d -> DesignHistory.hasStep(d.document(), operation == REDO)).isPresent();
		}

		@Override
		public void doOperation(int operation) {
			if (isApplied(operation)) {
				pane.edited().orElseThrow().undo();
			} else if (isRestoring(operation)) {
				drafts().orElseThrow().restore(pane.shown().orElseThrow().ref());
				pane.showAgain();
			} else if (isInDesign(operation)) {
				pane.edited().ifPresent(operation == UNDO ? EditedDesign::undo : EditedDesign::redo);
			} else {
				text.viewer().doOperation(operation);
			}
		}
	}
}
