package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.clusterwright.core.editing.crm.CrmEdit;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.NativeDrafts;
import org.eclipse.jface.window.Window;
import org.eclipse.swt.widgets.Shell;

/** What becomes of the draft of a file in one state of the design's text, and the dialogs in which the author decides about it. */
record DraftAnswer(FileRef file, String design, String typed, NativeEdit edit) {
	/** What the author wants then. */
	sealed interface Next {
		/** The edit was agreed to. */
		record Edit(NativeEdit.Proposal proposal) implements Next {
		}

		/** The draft says nothing else than the file. */
		record Nothing() implements Next {
		}

		record Stay() implements Next {
		}

		record InFile(Place place) implements Next {
		}

		record InDesign(Place place) implements Next {
		}
	}

	DraftAnswer {
		Objects.requireNonNull(file);
		Objects.requireNonNull(design);
		Objects.requireNonNull(typed);
		Objects.requireNonNull(edit);
	}

	/** Works it out; that takes a while. */
	static DraftAnswer of(String design, FileRef file, NativeDrafts.Draft draft, BooleanSupplier canceled) {
		return new DraftAnswer(file, design, draft.text(),
				CrmEdit.propose(new EditableDesign(DesignServices.language(), design).keepingLines().canceledBy(canceled), file.node(), new NativePath(file.path()), draft.base(), draft.text()));
	}

	/** Shows the design edit, or why there is none. */
	Next ask(Shell shell) {
		return switch (edit) {
			case NativeEdit.Unchanged unchanged -> new Next.Nothing();
			case NativeEdit.Proposal proposal -> preview(shell, List.of(new NativeEdit.Offer(NativeEdit.OfferKind.RESPELLED, proposal, typed)));
			case NativeEdit.Refused refused when !refused.offers().isEmpty() -> preview(shell, refused.offers());
			case NativeEdit.Refused refused -> {
				RefusalDialog dialog = new RefusalDialog(shell, file, refused);
				dialog.open();
				yield switch (dialog.next()) {
					case RefusalDialog.Next.Stay stay -> new Next.Stay();
					case RefusalDialog.Next.InFile inFile -> new Next.InFile(refused.place());
					case RefusalDialog.Next.InDesign inDesign -> new Next.InDesign(inDesign.place());
				};
			}
		};
	}

	private Next preview(Shell shell, List<NativeEdit.Offer> offers) {
		ProposalDialog dialog = new ProposalDialog(shell, this, offers);
		return dialog.open() == Window.OK ? new Next.Edit(dialog.proposal()) : new Next.Stay();
	}

	/** The edit as the session makes it: only on the text that it was worked out for. */
	void make(NativeEdit.Proposal proposal, ClusterSession session, Consumer<EditResult> done) {
		session.rewrite(now -> now.equals(design) ? new EditResult.Edited(proposal.replacements()) : new EditResult.Rejected(List.of(), Messages.native_changedMeanwhile), done);
	}
}
