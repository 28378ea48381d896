package org.clusterwright.ui.editor;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.core.editing.session.UnsavedWork;
import org.clusterwright.core.editing.session.UnsavedWorkStore;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.NativeDrafts;
import org.clusterwright.ui.editor.source.OutsideChange;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.Platform;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.text.DocumentEvent;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentListener;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.IURIEditorInput;
import org.osgi.framework.FrameworkUtil;

/**
 * Keeps in the workspace what is typed into an editor and in no file yet, and brings it back when the program was killed. When an editor is closed the user has decided what becomes of it, and it
 * is forgotten. For the UI thread.
 */
public final class UnsavedWorkKeeper implements AutoCloseable {
	/** How much typing a crash may take, in milliseconds. */
	private static final int DELAY = 500;
	private static final String WRITE = "unsaved.write";
	private static final String FORGET = "unsaved.forget";
	private static final String LATER = "unsaved.later";

	/** What is there when the program starts is from one that was killed. */
	private static final class Store {
		static final UnsavedWorkStore ALL = new UnsavedWorkStore(Platform.getStateLocation(FrameworkUtil.getBundle(UnsavedWorkKeeper.class)).append("unsaved").toPath());
		static final Map<URI, UnsavedWork> LEFT = new LinkedHashMap<>();

		static {
			try {
				ALL.all().forEach(w -> LEFT.put(w.file(), w));
			} catch (IOException e) {
				ILog.of(UnsavedWorkKeeper.class).error(e.toString(), e);
			}
		}
	}

	private static final Set<UnsavedWorkKeeper> OPEN = new LinkedHashSet<>();

	private final DesignEditor editor;
	private final Display display;
	private final IDocumentListener typing = new IDocumentListener() {
		@Override
		public void documentAboutToBeChanged(DocumentEvent event) {
			// Only the result matters.
		}

		@Override
		public void documentChanged(DocumentEvent event) {
			changed();
		}
	};
	private IDocument document;
	private URI file;
	private boolean waiting;

	UnsavedWorkKeeper(DesignEditor editor, Display display) {
		this.editor = editor;
		this.display = display;
		OPEN.add(this);
		editor.addSessionListener(s -> follow());
		editor.drafts().addTextListener(this::changed);
		editor.drafts().addListener(this::changed);
		editor.forms().typed().addListener(this::changed);
		// Saving changes no text, but what is unsaved.
		editor.addPropertyListener((source, property) -> {
			if (property == IEditorPart.PROP_DIRTY) {
				changed();
			}
		});
	}

	/** The designs that had unsaved work when the program was killed. */
	public static List<Path> left() {
		return Store.LEFT.keySet().stream().map(Path::of).toList();
	}

	/** Before any editor is there: a file that is gone since is written again, if the user wants it, so that its work has a place to come back to. */
	public static void settleMissing() {
		Store.LEFT.values().removeIf(work -> !hasPlace(work));
	}

	/** Whether unsaved work has a file to come back to, after the user was asked where it has none. */
	public static boolean hasPlace(UnsavedWork work) {
		Path file = Path.of(work.file());
		if (Files.isRegularFile(file)) {
			return true;
		}
		String answer = DecisionDialog.ask(null, MessageDialog.WARNING, Messages.unsaved_goneTitle, NLS.bind(Messages.unsaved_gone, file), new DecisionDialog.Answer(WRITE, Messages.unsaved_write),
				new DecisionDialog.Answer(FORGET, Messages.unsaved_forget), new DecisionDialog.Answer(LATER, Messages.outside_later));
		try {
			if (answer.equals(WRITE)) {
				Files.createDirectories(file.getParent());
				FileReplacement.put(file, work.saved().getBytes(StandardCharsets.UTF_8));
			} else if (answer.equals(FORGET)) {
				Store.ALL.forget(work.file());
			}
		} catch (IOException e) {
			MessageDialog.openError(null, Messages.unsaved_goneTitle, NLS.bind(Messages.save_failed, file, e.getMessage()));
		}
		return Files.isRegularFile(file);
	}

	/** The program ends as the user wants it: he was asked about everything that is open. */
	public static void end() {
		List.copyOf(OPEN).forEach(UnsavedWorkKeeper::close);
	}

	/** The text has become another document, perhaps of another file. */
	private void follow() {
		leave();
		document = editor.source().document();
		document.addDocumentListener(typing);
		URI next = editor.getEditorInput() instanceof IURIEditorInput input ? input.getURI() : null;
		if (file != null && !file.equals(next)) {
			release();
			changed();
		}
		file = next;
	}

	private void leave() {
		if (document != null) {
			document.removeDocumentListener(typing);
		}
	}

	private void changed() {
		if (!waiting && !display.isDisposed()) {
			waiting = true;
			display.timerExec(DELAY, this::keep);
		}
	}

	private void keep() {
		waiting = false;
		if (file == null || !OPEN.contains(this)) {
			return;
		}
		Map<FileRef, UnsavedWork.Edit> edits = new LinkedHashMap<>();
		Map<Spot, Typed> values = new LinkedHashMap<>();
		// Two windows may show one file: they have one text, and edits and values of their own.
		OPEN.stream().filter(o -> file.equals(o.file)).forEach(o -> {
			NativeDrafts drafts = o.editor.drafts();
			drafts.files().forEach(f -> drafts.of(f).ifPresent(d -> edits.put(f, new UnsavedWork.Edit(d.base(), d.text()))));
			values.putAll(o.editor.forms().typed().present());
		});
		UnsavedWork work = new UnsavedWork(file, editor.source().saved(), document.get(), edits, values);
		long number = Store.ALL.announce(file);
		Job.createSystem(Messages.unsaved_keeping, monitor -> {
			try {
				Store.ALL.keep(work, number);
			} catch (IOException e) {
				ILog.of(UnsavedWorkKeeper.class).error(e.toString(), e);
			}
		}).schedule();
	}

	/** Brings back what was typed into the file before the program was killed. */
	void restore() {
		UnsavedWork work = file == null ? null : Store.LEFT.remove(file);
		if (work == null) {
			return;
		}
		String now = document.get();
		DocumentEdit.show(document, work.text());
		if (!work.saved().equals(now) && !work.text().equals(now)) {
			// The file is another one since. Undo has either version, whatever is chosen.
			String name = editor.getEditorInput().getName();
			DocumentEdit.show(document, new OutsideChange(name, work.saved(), work.text(), now).ask(editor.getSite().getShell(), false) instanceof OutsideChange.Answer.Take take ? take.text() : now);
		}
		work.edits().forEach((ref, edit) -> editor.drafts().put(ref, new NativeDrafts.Draft(edit.base(), edit.text())));
		work.values().forEach(editor.forms().typed()::put);
		editor.formPage().ifPresent(p -> p.rebind());
		DecisionDialog.ask(editor.getSite().getShell(), MessageDialog.INFORMATION, Messages.unsaved_title, NLS.bind(Messages.unsaved_back, editor.getEditorInput().getName()),
				new DecisionDialog.Answer("unsaved.ok", IDialogConstants.OK_LABEL));
	}

	private void release() {
		if (file != null && OPEN.stream().noneMatch(o -> o != this && file.equals(o.file))) {
			try {
				Store.ALL.forget(file);
			} catch (IOException e) {
				ILog.of(UnsavedWorkKeeper.class).error(e.toString(), e);
			}
		}
	}

	@Override
	public void close() {
		leave();
		OPEN.remove(this);
		release();
	}
}
