package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Set;
import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.run.ChangeSummary;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Review;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.ui.ButtonOrder;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** The question before an apply. What a plain yes does not cover needs the cluster's name typed. */
final class ApplyDialog extends Dialog {
	private static final int COLUMNS = 64;
	private static final int MOST_LINES = 12;

	private final PlanReport report;
	private final boolean isUnsaved;
	private final Set<Consent> consents;
	private Text name;

	ApplyDialog(Shell parent, PlanReport report, boolean isUnsaved) {
		super(parent);
		this.report = report;
		this.isUnsaved = isUnsaved;
		consents = Consent.neededFor(report.plan());
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(NLS.bind(Messages.applyTitle, Places.name(report.place()), report.plan().cluster()));
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		ChangePlan plan = report.plan();
		new PlaceBadge(area).show(report.place());
		plan.practiceWarning().ifPresent(warning -> label(area, warning)
				.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT)));
		label(area, plan.summary()).setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		if (!plan.steps().isEmpty()) {
			label(area, ChangeSummary.of(plan) + ".");
		}
		label(area, plan.steps().isEmpty() ? Messages.planUnrecorded : plan.undoSentence());
		report.backup().ifPresent(backup -> label(area, NLS.bind(Messages.planRestore, backup)));
		if (report.rollback() > 0) {
			label(area, NLS.bind(Messages.planRollback, report.rollback()));
		}
		if (isUnsaved) {
			label(area, Messages.applyUnsaved);
		}
		createDetails(area);
		if (!consents.isEmpty()) {
			String risk = NLS.bind(Messages.applyRisk,
					WordList.of(consents.stream().map(consent -> consent.phrase(plan)).toList()));
			String prompt = risk + " " + NLS.bind(Messages.applyTypeName, plan.cluster());
			label(area, prompt);
			name = new Text(area, SWT.BORDER);
			Widgets.identify(name, "changes.confirm.name", prompt);
			GridDataFactory.fillDefaults().grab(true, false).applyTo(name);
			name.addModifyListener(_ -> getButton(IDialogConstants.OK_ID).setEnabled(isConfirmed()));
		}
		return area;
	}

	/** The plan's notes may ask for a backup, and the line above may only count some of the changes. */
	private void createDetails(Composite area) {
		List<String> notes = report.plan().notes();
		List<String> changes = report.plan().steps().isEmpty() || report.plan().changes().size() < 2 ? List.of()
				: report.plan().changes();
		List<Review.Undone> undone = report.plan().review().undone();
		if (notes.isEmpty() && changes.isEmpty() && undone.isEmpty()) {
			return;
		}
		StyledLines lines = new StyledLines();
		undone.forEach(work -> lines.warning(work.sentence()));
		notes.forEach(lines::plain);
		if (!changes.isEmpty()) {
			lines.heading(Messages.applyChanges);
			changes.forEach(change -> lines.plain("\u2022 " + change));
		}
		StyledText details = StyledLines.createText(area, "changes.confirm.details", Messages.nameSummary);
		lines.showIn(details);
		int width = convertWidthInCharsToPixels(COLUMNS);
		int most = Math.min(convertHeightInCharsToPixels(MOST_LINES), area.getMonitor().getClientArea().height / 4);
		GridDataFactory.fillDefaults().grab(true, true)
				.hint(width, Math.min(most, details.computeSize(width, SWT.DEFAULT).y)).applyTo(details);
	}

	@Override
	protected boolean isResizable() {
		return true;
	}

	private Label label(Composite area, String text) {
		Label label = new Label(area, SWT.WRAP);
		label.setText(VisibleText.of(text).replace("&", "&&"));
		GridDataFactory.fillDefaults().hint(convertWidthInCharsToPixels(COLUMNS), SWT.DEFAULT).applyTo(label);
		return label;
	}

	private boolean isConfirmed() {
		return name == null || name.getText().strip().equals(report.plan().cluster());
	}

	/** Enter alone never applies: it cancels, unless the name has been typed. */
	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		Button apply = createButton(parent, IDialogConstants.OK_ID,
				NLS.bind(Messages.applyButton, Places.name(report.place())), name != null);
		apply.setData("org.clusterwright.id", "changes.confirm.apply");
		apply.setEnabled(isConfirmed());
		Button cancel = createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, name == null);
		(name == null ? cancel : name).setFocus();
	}

	@Override
	protected void initializeBounds() {
		super.initializeBounds();
		ButtonOrder.placeCancel(getButton(IDialogConstants.CANCEL_ID));
	}

	@Override
	protected void okPressed() {
		if (isConfirmed()) {
			super.okPressed();
		}
	}
}
