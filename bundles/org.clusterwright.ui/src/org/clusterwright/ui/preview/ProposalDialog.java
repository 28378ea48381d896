package org.clusterwright.ui.preview;

import java.util.List;
import java.util.stream.Collectors;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;

/** Shows what an edited file changes in the design, line by line, and which other files change with it. */
final class ProposalDialog extends AreaDialog {
	private static final int WIDTH = 800;
	private static final int MOST_LINES = 12;
	private static final int MOST_FILES = 6;

	private final DraftAnswer answer;
	private final List<NativeEdit.Offer> offers;
	private NativeEdit.Offer chosen;
	private Composite details;

	/** The first offer is shown at once. */
	ProposalDialog(Shell parent, DraftAnswer answer, List<NativeEdit.Offer> offers) {
		super(parent, Messages.native_proposalWindow, 1);
		this.answer = answer;
		this.offers = offers;
		chosen = offers.getFirst();
	}

	NativeEdit.Proposal proposal() {
		return chosen.proposal();
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.native_proposalTitle);
		setMessage(NLS.bind(Messages.native_proposal, answer.file().path(), answer.file().node()));
		if (offers.size() == 1) {
			Controls.paragraph(area, proposal().changes().stream().map(c -> "\u2022 " + c).collect(Collectors.joining("\n")), WIDTH).setData("org.clusterwright.id", "native.changes");
		} else {
			offers.forEach(offer -> choice(area, offer));
		}
		details = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(details);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(details);
		describe(details, proposal(), chosen.text());
	}

	private void choice(Composite area, NativeEdit.Offer offer) {
		Button button = new Button(area, SWT.RADIO | SWT.WRAP);
		String changes = String.join("\n", offer.proposal().changes()).replace("&", "&&");
		button.setText(offer.kind() == NativeEdit.OfferKind.RAW ? NLS.bind(Messages.native_raw, changes) : changes);
		button.setData("org.clusterwright.id", "native.choice" + offers.indexOf(offer));
		button.setSelection(offer == chosen);
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH, SWT.DEFAULT).applyTo(button);
		button.addListener(SWT.Selection, e -> {
			if (button.getSelection() && offer != chosen) {
				chosen = offer;
				List.of(details.getChildren()).forEach(Control::dispose);
				describe(details, proposal(), offer.text());
				Rectangle bounds = getShell().getBounds();
				bounds.height = Math.max(bounds.height, getInitialSize().y);
				getShell().setBounds(getConstrainedShellBounds(bounds));
				area.layout(true, true);
			}
		});
	}

	private void describe(Composite area, NativeEdit.Proposal proposal, String generated) {
		difference(area, answer.design(), proposal.design(), "native.difference");
		if (!withoutLayout(generated).equals(withoutLayout(answer.typed()))) {
			Controls.paragraph(area, Messages.native_afterwards, WIDTH).setData("org.clusterwright.id", "native.afterwards");
			difference(area, answer.typed(), generated, "native.respelledText");
		}
		if (proposal.others().isEmpty()) {
			Controls.paragraph(area, Messages.native_alone, WIDTH).setData("org.clusterwright.id", "native.others");
		} else {
			Controls.paragraph(area, Messages.native_also, WIDTH).setData("org.clusterwright.id", "native.also");
			text(area, proposal.others().stream().map(ProposalDialog::said).collect(Collectors.joining("\n")), MOST_FILES, "native.others");
		}
		if (!proposal.findings().isEmpty()) {
			Controls.paragraph(area, Messages.native_warnings + "\n" + proposal.findings().stream().map(Finding::message).map(m -> "\u2022 " + m).collect(Collectors.joining("\n")), WIDTH).setData("org.clusterwright.id", "native.warnings");
		}
	}

	/** In crm text, a backslash before a line break is layout too. */
	private static String withoutLayout(String text) {
		return text.replaceAll("\\\\\\R|\\s", "");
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
