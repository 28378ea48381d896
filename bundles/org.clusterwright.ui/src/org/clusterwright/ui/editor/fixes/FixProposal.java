package org.clusterwright.ui.editor.fixes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignHistory;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.contentassist.ICompletionProposal;
import org.eclipse.jface.text.contentassist.ICompletionProposalExtension5;
import org.eclipse.jface.text.contentassist.IContextInformation;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Point;
import org.eclipse.ui.PlatformUI;

/**
 * One line of the quick fix popup: a fix for one finding, or for all that the same rule can cure. Worked out in the
 * background, undone in one step.
 */
public final class FixProposal implements ICompletionProposal, ICompletionProposalExtension5 {
	private final String title;
	private final QuickFix fix;
	private final String text;
	private final Function<String, EditResult> edit;
	private final ClusterSession session;
	private final LocalResourceManager images;
	private final IntConsumer cursor;

	private FixProposal(String title, QuickFix fix, String text, Function<String, EditResult> edit,
			ClusterSession session, LocalResourceManager images, IntConsumer cursor) {
		this.title = title;
		this.fix = fix;
		this.text = text;
		this.edit = edit;
		this.session = session;
		this.images = images;
		this.cursor = cursor;
	}

	/**
	 * One for each fix, and one more for all of a kind where there are several.
	 *
	 * @param cursor moves the cursor to an offset
	 */
	public static List<FixProposal> of(ParsedDesign design, List<QuickFix> fixes, ClusterSession session,
			LocalResourceManager images, IntConsumer cursor) {
		List<FixProposal> found = new ArrayList<>();
		for (QuickFix fix : fixes) {
			found.add(new FixProposal(fix.title(), fix, design.text(), t -> DesignServices.fixes().edit(t, fix),
					session, images, cursor));
		}
		Set<String> rules = new HashSet<>();
		for (QuickFix fix : fixes) {
			long count = rules.add(fix.rule()) ? QuickFixes.count(design, fix) : 0;
			if (count > 1) {
				found.add(new FixProposal(NLS.bind(Messages.fix_all, count, fix.finding().code().id()), fix,
						design.text(), t -> DesignServices.fixes().editAll(t, fix, () -> false).orElseThrow(), session,
						images, cursor));
			}
		}
		return found;
	}

	@Override
	public void apply(IDocument document) {
		EditResult stale = new EditResult.Rejected(List.of(), Messages.fix_stale);
		session.rewrite(t -> t.equals(text) ? edit.apply(t) : stale, result -> {
			if (result instanceof EditResult.Rejected rejected) {
				MessageDialog.openInformation(PlatformUI.getWorkbench().getActiveWorkbenchWindow().getShell(), title,
						rejected.reason());
			} else if (result instanceof EditResult.Edited edited) {
				DesignHistory.name(document, title);
				goToBlank(edited.replacements());
			}
		});
	}

	/** A fix that leaves an empty string for the user to fill in puts the cursor there. */
	private void goToBlank(List<Replacement> replacements) {
		int shift = 0;
		for (Replacement replacement : replacements.stream().sorted(Comparator.comparingInt(Replacement::offset))
				.toList()) {
			int blank = replacement.text().indexOf(" \"\"");
			if (blank >= 0) {
				cursor.accept(replacement.offset() + shift + blank + 2);
				return;
			}
			shift += replacement.text().length() - replacement.length();
		}
	}

	@Override
	public Object getAdditionalProposalInfo(IProgressMonitor monitor) {
		return switch (edit.apply(text)) {
			case EditResult.Edited edited -> fix.finding().message() + "\n" + preview(edited.replacements());
			case EditResult.Rejected rejected -> rejected.reason();
		};
	}

	/** The lines that the fix makes, those that differ only. */
	private String preview(List<Replacement> replacements) {
		List<String> before = text.lines().toList();
		StringBuilder shown = new StringBuilder();
		Replacement.apply(text, replacements).lines().filter(l -> !before.contains(l)).limit(12)
				.forEach(l -> shown.append(l.strip()).append('\n'));
		return shown.isEmpty() ? Messages.fix_removes : shown.toString();
	}

	@Override
	public String getAdditionalProposalInfo() {
		return fix.finding().message();
	}

	@Override
	public String getDisplayString() {
		return title;
	}

	@Override
	public Image getImage() {
		return images.create(Icons.named("fix"));
	}

	@Override
	public Point getSelection(IDocument document) {
		return null;
	}

	@Override
	public IContextInformation getContextInformation() {
		return null;
	}
}
