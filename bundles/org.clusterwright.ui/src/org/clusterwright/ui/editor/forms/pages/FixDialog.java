package org.clusterwright.ui.editor.forms.pages;

import org.clusterwright.core.diagram.whatif.FailureSummary.Fix;
import org.clusterwright.core.diagram.whatif.Improvement;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.preview.DiffText;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;

/** Says what a fix on the Overview page does for the cluster and to the design, before it is made. */
final class FixDialog extends AreaDialog {
	private static final int WIDTH = 720;
	private static final int MOST_LINES = 14;

	private final Improvement improvement;
	private final Fix fix;
	private final String design;

	FixDialog(Shell parent, Improvement improvement, Fix fix, String design) {
		super(parent, OverviewMessages.overview_fixWindow, 1);
		this.improvement = improvement;
		this.fix = fix;
		this.design = design;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(fix.title().replace("&", "&&"));
		setMessage(fix.effect());
		StringBuilder helps = new StringBuilder(OverviewMessages.overview_fixHelps);
		improvement.weaknesses().forEach(weakness -> helps.append("\n\u2022 ").append(weakness.brief()));
		Controls.paragraph(area, helps.toString(), WIDTH);
		Controls.paragraph(area, NLS.bind(OverviewMessages.overview_fixSurvives, fix.survived()), WIDTH);
		StyledText lines = new StyledText(area, SWT.BORDER | SWT.READ_ONLY | SWT.MULTI | SWT.V_SCROLL);
		lines.setFont(JFaceResources.getTextFont());
		lines.setMargins(4, 2, 4, 2);
		lines.setAlwaysShowScrollBars(false);
		lines.setData("org.clusterwright.id", "fix.difference");
		DiffText.show(lines, design, Replacement.apply(design, fix.edit().replacements()));
		int height = Math.min(lines.getLineHeight() * MOST_LINES, lines.computeSize(WIDTH, SWT.DEFAULT).y);
		GridDataFactory.fillDefaults().grab(true, true).hint(WIDTH, height).applyTo(lines);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.OK_ID, OverviewMessages.overview_fixApply, true).setFocus();
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false);
	}
}
