package org.clusterwright.ui.prove;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.files.OutputFile;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofReport;
import org.clusterwright.prove.Prover;
import org.clusterwright.prove.SavedProof;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.SaveDialog;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.core.runtime.jobs.IJobChangeListener;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.ProgressBar;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.ISharedImages;
import org.eclipse.ui.PlatformUI;

/** The test plan with its predictions, and the results as they arrive. It does not block the workbench. */
final class ProveDialog extends Dialog implements Prover.Listener {
	private static final int START = IDialogConstants.CLIENT_ID;
	private static final int OPEN = START + 1;
	private static final int ALL = START + 2;
	private static final int SAVE = START + 3;
	private static final int COMPARE = START + 4;
	private static final int WHAT = 1;
	private static final int RESULT = 3;
	/** In a cell: its margins and an icon. */
	private static final int PADDING = 32;

	private final Path report;
	private final Display display;
	private Prospect prospect;
	private ProveJob job;
	/** That of the last run, if it came to its end. */
	private Optional<Proof> proof = Optional.empty();
	private Label heading;
	private Label intro;
	private Table table;
	private Text detail;
	private ProgressBar bar;
	private Label step;

	ProveDialog(Shell parent, Prospect prospect, Path report) {
		super(parent);
		this.prospect = prospect;
		this.report = report;
		display = parent.getDisplay();
		setShellStyle(SWT.CLOSE | SWT.TITLE | SWT.RESIZE | SWT.MAX);
		setBlockOnOpen(false);
	}

	boolean isRunning() {
		return job != null && getShell() != null;
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Messages.title);
	}

	@Override
	protected Point getInitialSize() {
		return new Point(convertWidthInCharsToPixels(150), convertHeightInCharsToPixels(42));
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		GridDataFactory row = GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT);
		heading = new Label(area, SWT.NONE);
		heading.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		row.applyTo(heading);
		intro = new Label(area, SWT.WRAP);
		row.applyTo(intro);
		table = new Table(area, SWT.CHECK | SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER);
		table.setData("org.clusterwright.id", "prove.tests");
		table.setHeaderVisible(true);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(table);
		Stream.of(Messages.column_test, Messages.column_what, Messages.column_basis, Messages.column_result).forEach(title -> new TableColumn(table, SWT.NONE).setText(title));
		table.addListener(SWT.Selection, e -> selected((TableItem) e.item, e.detail == SWT.CHECK));
		table.addListener(SWT.Resize, e -> fit());
		detail = new Text(area, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL | SWT.BORDER);
		row.copy().hint(1, convertHeightInCharsToPixels(3)).applyTo(detail);
		bar = new ProgressBar(area, SWT.SMOOTH);
		row.applyTo(bar);
		step = new Label(area, SWT.WRAP);
		row.applyTo(step);
		return area;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, ALL, Messages.all, false);
		createButton(parent, SAVE, Messages.saveResults, false).setData("org.clusterwright.id", "prove.save");
		createButton(parent, COMPARE, Messages.compare, false).setData("org.clusterwright.id", "prove.compare");
		createButton(parent, OPEN, Messages.open, false).setEnabled(false);
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CLOSE_LABEL, false);
		createButton(parent, START, Messages.start, true);
		fill();
	}

	private void fill() {
		Subject subject = prospect.subject();
		heading.setText(plain(NLS.bind(Messages.heading, subject.name(), subject.stack())));
		intro.setText(subject.obstacle().map(why -> NLS.bind(Messages.obstacle, why)).orElse(Messages.intro + (prospect.needsImage() ? " " + Messages.image : "")));
		table.removeAll();
		for (TestResult result : prospect.rows()) {
			TableItem item = new TableItem(table, SWT.NONE);
			item.setChecked(subject.obstacle().isEmpty());
			show(item, result);
		}
		Stream.of(table.getColumns()).forEach(TableColumn::pack);
		fit();
		table.select(0);
		selected(table.getItem(0), false);
		label(subject.otherStack().map(stack -> NLS.bind(Messages.otherStack, stack)).orElse(Messages.start));
	}

	/** The two columns of sentences share what the others leave. */
	private void fit() {
		int room = table.getClientArea().width - table.getColumn(0).getWidth() - table.getColumn(WHAT + 1).getWidth();
		if (room > 0) {
			table.getColumn(WHAT).setWidth(room / 3);
			table.getColumn(RESULT).setWidth(room - room / 3);
			Stream.of(table.getItems()).forEach(this::wrap);
		}
	}

	private void wrap(TableItem item) {
		GC gc = new GC(table);
		for (int column : new int[] {WHAT, RESULT}) {
			item.setText(column, CellText.wrapped(gc, item.getText(column).replace('\n', ' '), table.getColumn(column).getWidth() - PADDING));
		}
		gc.dispose();
	}

	private void show(TableItem item, TestResult result) {
		String text = result.recording().isPresent() ? result.headline() : result.forecast().map(f -> NLS.bind(Messages.predicted, f.headline())).orElse("");
		item.setData(result);
		item.setText(new String[] {result.test().number(), result.test().what(), result.basis().kind().label(), VisibleText.of(text)});
		wrap(item);
		item.setImage(RESULT, result.status() == TestResult.Status.FAILED ? PlatformUI.getWorkbench().getSharedImages().getImage(ISharedImages.IMG_OBJS_ERROR_TSK) : null);
		if (item.getParent().getSelectionIndex() == table.indexOf(item)) {
			selected(item, false);
		}
	}

	private void selected(TableItem item, boolean checked) {
		if (checked && (job != null || prospect.subject().obstacle().isPresent())) {
			item.setChecked(!item.getChecked());
		}
		detail.setText(VisibleText.of(((TestResult) item.getData()).explanation()));
		getButton(START).setEnabled(job != null || prospect.subject().otherStack().isPresent() || !checked().isEmpty());
	}

	private List<TableItem> checked() {
		return Stream.of(table.getItems()).filter(TableItem::getChecked).toList();
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == OPEN) {
			openReport();
		} else if (id == SAVE) {
			saveResults();
			takeFocusBack();
		} else if (id == COMPARE) {
			compare();
			takeFocusBack();
		} else if (id == ALL) {
			boolean check = checked().size() < table.getItemCount();
			Stream.of(table.getItems()).forEach(i -> i.setChecked(check));
			getButton(START).setEnabled(check);
		} else if (id != START) {
			super.buttonPressed(id);
		} else if (job != null) {
			job.cancel();
			say(Messages.stopping);
		} else if (prospect.subject().otherStack().isPresent()) {
			Prospect.of(getShell(), prospect.text(), prospect.subject().otherStack()).ifPresent(other -> {
				prospect = other;
				fill();
			});
		} else {
			start();
		}
	}

	private void start() {
		List<TableItem> items = checked();
		for (TableItem item : items) {
			show(item, prospect.rows().get(table.indexOf(item)));
			item.setText(RESULT, Messages.waiting);
		}
		bar.setMaximum(items.size());
		bar.setSelection(0);
		job = new ProveJob(prospect.subject(), items.stream().map(i -> ((TestResult) i.getData()).test()).toList(), report, this);
		job.addJobChangeListener(IJobChangeListener.onDone(e -> later(this::ended)));
		job.schedule();
		getButton(OPEN).setEnabled(false);
		// Enter must not stop it.
		getShell().setDefaultButton(null);
		table.setFocus();
		label(Messages.stop);
	}

	@Override
	public void working(String what) {
		later(() -> say(what + "\u2026"));
	}

	@Override
	public void finished(TestResult result) {
		later(() -> {
			Stream.of(table.getItems()).filter(i -> i.getText(0).equals(result.test().number())).forEach(i -> show(i, result));
			bar.setSelection(bar.getSelection() + 1);
		});
	}

	private void ended() {
		ProveJob done = job;
		job = null;
		proof = done.proof();
		Stream.of(table.getItems()).forEach(i -> show(i, (TestResult) i.getData()));
		say(done.proof().map(p -> NLS.bind(Messages.saved, p.tally(), report)).orElseGet(done::problem));
		label(Messages.startAgain);
		Button open = getButton(OPEN);
		open.setEnabled(done.proof().isPresent());
		getShell().setDefaultButton(open.isEnabled() ? open : getButton(START));
	}

	/** When a dialog above this one closes, the focus goes to the workbench's window. */
	private void takeFocusBack() {
		later(() -> getShell().forceActive());
	}

	/** Before a run, these are the predictions. */
	private Proof results() {
		return proof.orElseGet(() -> Proof.of(prospect.subject(), Instant.now(), Duration.ZERO, prospect.rows()));
	}

	private Path resultsFile() {
		return report.resolveSibling(report.getFileName().toString().replaceFirst("html$", "json"));
	}

	private void saveResults() {
		Optional<Path> file = SaveDialog.ask(getShell(), Messages.saveTitle, Messages.saveMessage, resultsFile());
		Proof results = results();
		file.ifPresent(chosen -> write(Messages.resultsSaved, () -> {
			SavedProof.write(results, chosen);
			return chosen;
		}));
	}

	private void compare() {
		CompareDialog dialog = new CompareDialog(getShell(), results(), resultsFile());
		dialog.open();
		Optional<Comparison> comparison = dialog.comparison();
		if (proof.isPresent() && comparison.isPresent()) {
			Proof proven = proof.get();
			write(Messages.comparisonSaved, () -> {
				OutputFile.write(report, ProofReport.of(proven, comparison).html().getBytes(StandardCharsets.UTF_8));
				return report;
			});
		}
	}

	/** @param done a message that takes the file's path */
	private void write(String done, SlowWork.Work<Path> work) {
		try {
			SlowWork.await(Messages.title, work).ifPresent(file -> say(NLS.bind(done, file)));
		} catch (IOException e) {
			say(IoMessages.of(e));
		}
	}

	private void openReport() {
		if (!Program.launch(report.toString())) {
			say(NLS.bind(Messages.openFailed, report));
		}
	}

	private void say(String text) {
		step.setText(plain(text));
		getShell().layout(true, true);
	}

	private void label(String text) {
		getButton(START).setText(text);
		setButtonLayoutData(getButton(START));
		getButton(SAVE).setEnabled(job == null);
		getButton(COMPARE).setEnabled(job == null);
		getButton(ALL).setEnabled(job == null && prospect.subject().obstacle().isEmpty());
		getShell().layout(true, true);
	}

	private static String plain(String text) {
		return String.join("\n", text.lines().map(VisibleText::of).toList()).replace("&", "&&");
	}

	private void later(Runnable change) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> Optional.ofNullable(getShell()).filter(s -> !s.isDisposed()).ifPresent(s -> change.run()));
		}
	}

	@Override
	public boolean close() {
		if (isRunning() && !DecisionDialog.confirms(getShell(), Messages.title, Messages.stopAsk, Messages.stop)) {
			return false;
		}
		Optional.ofNullable(job).ifPresent(ProveJob::cancel);
		return super.close();
	}
}
