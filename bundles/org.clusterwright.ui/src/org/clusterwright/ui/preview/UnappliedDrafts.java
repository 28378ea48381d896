package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.NativeDrafts;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Asks what shall become of drafts of generated files before they would be lost, and leads them back to the design one after the other. */
public final class UnappliedDrafts {
	private static final int MOST_NAMED = 8;
	private static final String APPLY = "drafts.apply";
	private static final String DISCARD = "drafts.discard";
	private static final String CANCEL = "drafts.cancel";

	private final EditedDesign design;

	public UnappliedDrafts(EditedDesign design) {
		this.design = design;
	}

	/** Asks, where there are any; false when the editor must stay open. */
	public boolean settle() {
		if (drafts().isEmpty()) {
			return true;
		}
		return switch (decide()) {
			case APPLY -> applyAll();
			case DISCARD -> {
				drafts().discardAll();
				pane().ifPresent(GeneratedPane::showAgain);
				yield true;
			}
			default -> false;
		};
	}

	private NativeDrafts drafts() {
		return design.drafts();
	}

	private Optional<GeneratedPane> pane() {
		return GeneratedPane.of(design.part());
	}

	private Shell shell() {
		return design.part().getSite().getShell();
	}

	private String decide() {
		List<FileRef> files = drafts().files();
		String names = files.stream().limit(MOST_NAMED).map(f -> "\u2022 " + f.node() + "  " + f.path()).collect(Collectors.joining("\n")) + (files.size() > MOST_NAMED ? "\n\u2026" : "");
		String message = NLS.bind(files.size() == 1 ? Messages.drafts_one : Messages.drafts_several, files.size(), design.name()) + "\n\n" + names + "\n\n" + Messages.drafts_what;
		return DecisionDialog.ask(shell(), MessageDialog.QUESTION, Messages.drafts_title, message, new DecisionDialog.Answer(APPLY, Messages.drafts_apply), new DecisionDialog.Answer(DISCARD, Messages.drafts_discard),
				new DecisionDialog.Answer(CANCEL, Messages.drafts_cancel));
	}

	/** Previews and applies each draft; false if one is refused or canceled, which leaves it and the rest. */
	public boolean applyAll() {
		for (FileRef file : drafts().files()) {
			if (!apply(file)) {
				return false;
			}
		}
		return true;
	}

	/** Shows what the draft of a file means and makes it; false when it came to nothing. */
	boolean apply(FileRef file) {
		Optional<ClusterSession> session = design.session();
		Optional<NativeDrafts.Draft> draft = drafts().of(file);
		if (session.isEmpty() || draft.isEmpty()) {
			return draft.isEmpty();
		}
		pane().ifPresent(p -> p.select(file));
		String text = design.document().get();
		Optional<DraftAnswer> answer = Waiting.on(Messages.native_working, cancelled -> DraftAnswer.of(text, file, draft.get(), cancelled));
		return answer.isPresent() && switch (answer.get().ask(shell())) {
			case DraftAnswer.Next.Nothing nothing -> {
				drafts().discard(file);
				yield true;
			}
			case DraftAnswer.Next.Edit edit -> {
				answer.get().make(edit.proposal(), session.get(), r -> made(file, r));
				session.get().finishEdits();
				yield drafts().of(file).isEmpty();
			}
			case DraftAnswer.Next.Stay stay -> false;
			case DraftAnswer.Next.InFile in -> {
				pane().ifPresent(p -> p.reveal(in.place()));
				yield false;
			}
			case DraftAnswer.Next.InDesign in -> {
				design.reveal(in.place());
				yield false;
			}
		};
	}

	private void made(FileRef file, EditResult result) {
		switch (result) {
			case EditResult.Edited edited -> drafts().applied(file);
			case EditResult.Rejected rejected -> design.complain(rejected.reason());
		}
	}
}
