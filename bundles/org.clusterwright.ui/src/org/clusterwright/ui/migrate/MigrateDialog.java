package org.clusterwright.ui.migrate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.migrate.Migration;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.help.HelpPage;
import org.clusterwright.core.help.MigrationPage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.help.HelpText;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;

/** Shows what a move to another stack means and applies it as one undoable edit. A link closes the dialog and goes to its line. */
final class MigrateDialog extends Dialog {
	private record Report(String text, HelpPage page, Optional<Migration> migration) {
	}

	private final EditedDesign design;
	private final ClusterSession session;
	private Combo stacks;
	private HelpText page;
	private Report shown;

	MigrateDialog(Shell parent, EditedDesign design) {
		super(parent);
		this.design = design;
		this.session = design.session().orElseThrow();
	}

	@Override
	protected boolean isResizable() {
		return true;
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Messages.migrate_title);
	}

	@Override
	protected Point getInitialSize() {
		return new Point(convertWidthInCharsToPixels(130), convertHeightInCharsToPixels(40));
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		((GridLayout) area.getLayout()).numColumns = 2;
		new Label(area, SWT.NONE).setText(Messages.migrate_stack);
		stacks = new Combo(area, SWT.READ_ONLY);
		stacks.setData("org.clusterwright.id", "migrate.stack");
		Optional<StackName> current = session.lastReadable().flatMap(ClusterSnapshot::effective).map(c -> c.stack().name());
		List<StackName> all = new ArrayList<>(StackName.withSystem());
		// The oldest stack is the least likely target.
		Collections.rotate(all, -1);
		current.ifPresent(all::remove);
		all.forEach(name -> stacks.add(name.toString()));
		stacks.select(0);
		stacks.addListener(SWT.Selection, e -> update());
		Composite frame = new Composite(area, SWT.BORDER);
		frame.setLayout(new FillLayout());
		GridDataFactory.fillDefaults().grab(true, true).span(2, 1).applyTo(frame);
		page = new HelpText(frame, this::reveal, stacks::setFocus);
		Label hint = new Label(area, SWT.WRAP);
		hint.setText(Messages.migrate_hint);
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).hint(convertWidthInCharsToPixels(40), SWT.DEFAULT).applyTo(hint);
		return area;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.CLIENT_ID, Messages.migrate_copy, false).addListener(SWT.Selection, e -> copy());
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false);
		createButton(parent, IDialogConstants.OK_ID, Messages.migrate_apply, false).setData("org.clusterwright.id", "migrate.apply");
		update();
	}

	private void update() {
		String chosen = stacks.getText();
		show(new Report("", MigrationPage.message(Messages.migrate_working), Optional.empty()));
		session.ask(text -> report(text, StackName.of(chosen).orElseThrow()), report -> {
			if (!stacks.isDisposed() && stacks.getText().equals(chosen)) {
				show(report);
			}
		});
	}

	private static Report report(String text, StackName target) {
		try {
			Migration migration = Migration.of(DesignServices.language(), DesignServices.language().validate(text), target);
			return new Report(text, MigrationPage.of(migration), Optional.of(migration));
		} catch (RefusedEdit e) {
			return new Report(text, MigrationPage.message(e.getMessage()), Optional.empty());
		}
	}

	private void show(Report report) {
		shown = report;
		page.show(report.page());
		getButton(IDialogConstants.OK_ID).setEnabled(report.migration().isPresent());
		getButton(IDialogConstants.CLIENT_ID).setEnabled(report.migration().isPresent());
	}

	private void copy() {
		Clipboard clipboard = new Clipboard(getShell().getDisplay());
		clipboard.setContents(new Object[] {shown.page().text()}, new Transfer[] {TextTransfer.getInstance()});
		clipboard.dispose();
	}

	private void reveal(String offset) {
		// Later, because the link's widget is still handling the click.
		getShell().getDisplay().asyncExec(() -> {
			close();
			design.reveal(Place.in(shown.text(), Integer.parseInt(offset), 0));
		});
	}

	@Override
	protected void okPressed() {
		Report report = shown;
		Shell parent = getParentShell();
		session.rewrite(text -> text.equals(report.text()) ? new EditResult.Edited(report.migration().orElseThrow().edits())
				: new EditResult.Rejected(List.of(), Messages.migrate_changed), result -> {
					if (result instanceof EditResult.Rejected rejected) {
						MessageDialog.openInformation(parent, Messages.migrate_title, rejected.reason());
					}
				});
		super.okPressed();
	}
}
