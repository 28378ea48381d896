package org.clusterwright.remote.ui.status;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.CellText;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.TitleAreaDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;

/** Chooses a test of the test plan, and who does what it asks for. */
final class TestDialog extends TitleAreaDialog {
	private static final int WIDTH = 760;
	private static final int PADDING = 16;
	private static final int HEIGHT = 260;

	private final ClusterWatch watch;
	private final List<PlannedTest> plan;
	private Table table;
	private Button yourself;
	private Button hang;
	private PlannedTest chosen;
	private boolean hangs;

	TestDialog(Shell parent, ClusterWatch watch, List<PlannedTest> plan) {
		super(parent);
		this.watch = watch;
		this.plan = plan;
		setShellStyle(getShellStyle() | SWT.RESIZE);
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Messages.test_title);
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		setTitle(NLS.bind("{0}: {1}", Places.name(watch.cluster().place()), watch.status().design().name()));
		setMessage(Messages.test_choose);
		Composite area = new Composite((Composite) super.createDialogArea(parent), SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(area);
		GridLayoutFactory.fillDefaults().margins(10, 10).applyTo(area);
		table = new Table(area, SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER | SWT.V_SCROLL);
		table.setData("org.clusterwright.id", "test.plan");
		table.setHeaderVisible(true);
		GridDataFactory.fillDefaults().grab(true, true).hint(WIDTH, HEIGHT).applyTo(table);
		for (String title : List.of("", Messages.test_what, Messages.test_aim)) {
			new TableColumn(table, SWT.NONE).setText(title);
		}
		for (PlannedTest test : plan) {
			new TableItem(table, SWT.NONE).setText(new String[] {test.number(), test.what(), test.aim()});
		}
		for (TableColumn column : table.getColumns()) {
			column.pack();
		}
		table.addListener(SWT.Resize, e -> wrap());
		table.addListener(SWT.Selection, e -> turn());
		table.addListener(SWT.DefaultSelection, e -> okPressed());
		yourself = new Button(area, SWT.RADIO);
		yourself.setText(Messages.test_yourself);
		yourself.setSelection(true);
		hang = new Button(area, SWT.RADIO);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(hang);
		table.select(0);
		turn();
		return area;
	}

	/** Shares the width between the two columns of text. */
	private void wrap() {
		int width = (table.getClientArea().width - table.getColumn(0).getWidth()) / 2;
		GC gc = new GC(table);
		for (int column = 1; column < table.getColumnCount() && width > PADDING; column++) {
			table.getColumn(column).setWidth(width);
			for (TableItem item : table.getItems()) {
				item.setText(column, CellText.wrapped(gc, item.getText(column).replace('\n', ' '), width - PADDING));
			}
		}
		gc.dispose();
	}

	private void turn() {
		Optional<String> node = selected().flatMap(PlannedTest::hangs);
		// The nodes of a practice cluster share their kernel with this machine.
		boolean real = watch.cluster().place() == Place.SITE;
		hang.setText(NLS.bind(real ? Messages.test_hangIt : Messages.test_hangPractice, node.orElse("")));
		hang.setVisible(node.isPresent());
		hang.setEnabled(node.isPresent() && real);
		if (node.isEmpty()) {
			hang.setSelection(false);
			yourself.setSelection(true);
		}
	}

	private Optional<PlannedTest> selected() {
		return table.getSelectionIndex() < 0 ? Optional.empty() : Optional.of(plan.get(table.getSelectionIndex()));
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.OK_ID, Messages.test_begin, true);
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false);
	}

	@Override
	protected void okPressed() {
		if (selected().isPresent()) {
			chosen = selected().get();
			hangs = hang.getSelection();
			super.okPressed();
		}
	}

	PlannedTest chosen() {
		return chosen;
	}

	/** Whether the test's node is to be hung for the user. */
	boolean hangs() {
		return hangs;
	}
}
