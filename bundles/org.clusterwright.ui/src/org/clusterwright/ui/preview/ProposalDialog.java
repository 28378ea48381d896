package org.clusterwright.ui.preview;

import java.util.stream.Collectors;
import org.clusterwright.core.nativeedit.NativeEdit;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;

/** Shows what an edited file changes in the design, line by line, and which other files change with it. */
final class ProposalDialog extends AreaDialog {
	private static final int WIDTH = 800;
	private static final int MOST_LINES = 12;
	private static final int MOST_FILES = 6;

	private final DraftAnswer answer;
	private final NativeEdit.Proposal proposal;
	private final String generated;

	ProposalDialog(Shell parent, DraftAnswer answer, NativeEdit.Proposal proposal, String generated) {
		super(parent, Messages.native_proposalWindow, 1);
		this.answer = answer;
		this.proposal = proposal;
		this.generated = generated;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.native_proposalTitle);
		setMessage(NLS.bind(Messages.native_proposal, answer.file().path(), answer.file().node()));
		label(area, proposal.changes().stream().map(c -> "\u2022 " + c).collect(Collectors.joining("\n")), "native.changes");
		difference(area, answer.design(), proposal.design(), "native.difference");
		if (!generated.equals(answer.typed())) {
			label(area, Messages.native_afterwards, "native.afterwards");
			difference(area, answer.typed(), generated, "native.respelledText");
		}
		if (proposal.others().isEmpty()) {
			label(area, Messages.native_alone, "native.others");
		} else {
			label(area, Messages.native_also, "native.also");
			text(area, proposal.others().stream().map(ProposalDialog::said).collect(Collectors.joining("\n")), MOST_FILES, "native.others");
		}
		if (!proposal.findings().isEmpty()) {
			label(area, Messages.native_warnings + "\n" + proposal.findings().stream().map(Finding::message).map(m -> "\u2022 " + m).collect(Collectors.joining("\n")), "native.warnings");
		}
	}

	private static void label(Composite area, String words, String id) {
		Label label = new Label(area, SWT.WRAP);
		label.setText(words.replace("&", "&&"));
		label.setData("org.clusterwright.id", id);
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH, SWT.DEFAULT).applyTo(label);
	}

	private static StyledText text(Composite area, String words, int most, String id) {
		StyledText text = new StyledText(area, SWT.BORDER | SWT.READ_ONLY | SWT.MULTI | SWT.V_SCROLL | SWT.H_SCROLL);
		text.setFont(JFaceResources.getTextFont());
		text.setText(words);
		text.setMargins(4, 2, 4, 2);
		text.setData("org.clusterwright.id", id);
		text.setAlwaysShowScrollBars(false);
		int lines = Math.min(most, text.getLineCount());
		GridDataFactory.fillDefaults().grab(true, most == MOST_LINES).hint(WIDTH, text.getLineHeight() * (lines + 1)).applyTo(text);
		// keys leave the text: there is nothing to type
		text.addListener(SWT.Traverse, e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
		return text;
	}

	private static void difference(Composite area, String before, String after, String id) {
		StyledText text = text(area, "", MOST_LINES, id);
		DiffText.show(text, before, after);
		((GridData) text.getLayoutData()).heightHint = Math.min(text.getLineHeight() * MOST_LINES, text.computeSize(WIDTH, SWT.DEFAULT).y);
	}

	private static String said(NativeEdit.OtherFile other) {
		return NLS.bind(switch (other.change()) {
			case CHANGED -> Messages.native_fileChanged;
			case GONE -> Messages.native_fileGone;
			case NEW -> Messages.native_fileNew;
		}, other.node(), other.path());
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.OK_ID, Messages.native_ok, true).setData("org.clusterwright.id", "native.ok");
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false).setData("org.clusterwright.id", "native.cancel");
	}
}
