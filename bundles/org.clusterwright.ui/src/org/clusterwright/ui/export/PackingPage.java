package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.SaveDialog;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.ProgressBar;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;

/** Shows the packing list and how much of it the bundles will carry, and collects the rest. */
final class PackingPage extends WizardPage {
	private static final int ROWS = 6;
	private static final int ADVICE_LINES = 9;
	private static final int WIDTH = 760;
	private static final int TYPING_MILLIS = 300;
	/** The output is fetched at this pace, so that no flood of lines can stall the window. */
	private static final int OUTPUT_MILLIS = 150;

	private final ExportWizard wizard;
	private final ExportChoices last;
	private final Runnable readAfterTyping = () -> read(Optional.empty());
	private final Runnable follow = this::follow;
	/** The folder for the other of a first installation and a change, which the field does not show. */
	private Optional<Path> otherFolder;
	private boolean isChange;
	private Delivery delivery;
	private CollectFields fields;
	private Table table;
	private StyledText advice;
	private Composite row;
	private Button collect;
	private Button script;
	private Button refresh;
	private Button more;
	private Button anyway;
	private ProgressBar progress;
	/** Null while the folder is being read or filled. */
	private PackingState shown;
	/** Null unless it collects. */
	private CollectJob job;
	private boolean isCanceled;
	/** Only the latest reading of the folder is shown. */
	private int readings;

	PackingPage(ExportWizard wizard, ExportChoices last) {
		super("packing");
		this.wizard = wizard;
		this.last = last;
		otherFolder = last.collectedChange();
		setTitle(Messages.export_packingTitle);
		setPageComplete(false);
	}

	@Override
	public void createControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().margins(10, 10).applyTo(page);
		advice = Notes.create(page, "export.packing.advice");
		GridDataFactory.fillDefaults().grab(true, false).hint(0, advice.getLineHeight() * ADVICE_LINES).applyTo(advice);
		createButtons(page);
		fields = new CollectFields(page, last);
		more.setSelection(fields.showsRare());
		fields.folderText().setText(last.collected().map(Path::toString).orElse(""));
		fields.folderText().addListener(SWT.Modify, _ -> {
			forgetReading();
			page.getDisplay().timerExec(TYPING_MILLIS, readAfterTyping);
		});
		table = new Table(page, SWT.BORDER | SWT.FULL_SELECTION);
		table.setData("org.clusterwright.id", "export.packing");
		table.setHeaderVisible(true);
		PackingText.HEAD.forEach(title -> new TableColumn(table, SWT.NONE).setText(title));
		// The state must be seen without scrolling, so the long reasons come last.
		table.setColumnOrder(new int[] {0, 1, 3, 2});
		GridDataFactory.fillDefaults().grab(true, true).hint(WIDTH, table.getItemHeight() * ROWS).applyTo(table);
		table.setScrollbarsMode(SWT.NONE);
		anyway = new Button(page, SWT.CHECK);
		anyway.setText(ExportMessages.uncollectedAnyway);
		anyway.setData("org.clusterwright.id", "export.anyway");
		anyway.addListener(SWT.Selection, _ -> check());
		GridDataFactory.swtDefaults().applyTo(anyway);
		page.addListener(SWT.Dispose, _ -> {
			page.getDisplay().timerExec(-1, readAfterTyping);
			page.getDisplay().timerExec(-1, follow);
			if (job != null) {
				job.cancel();
			}
		});
		setControl(page);
	}

	private void createButtons(Composite page) {
		row = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(5).applyTo(row);
		// It is made as wide as its longer label.
		collect = Controls.button(row, "export.collect", ExportMessages.cancelCollecting, this::collectOrCancel);
		GridDataFactory.swtDefaults().hint(collect.computeSize(SWT.DEFAULT, SWT.DEFAULT).x, SWT.DEFAULT)
				.applyTo(collect);
		collect.setText(ExportMessages.collect);
		script = Controls.button(row, "export.script", ExportMessages.saveScript, this::saveScript);
		refresh = Controls.button(row, "export.refresh", ExportMessages.refresh, readAfterTyping);
		more = new Button(row, SWT.CHECK);
		more.setText(ExportMessages.moreOptions);
		more.setData("org.clusterwright.id", "export.more");
		more.addListener(SWT.Selection, _ -> fields.showRare(more.getSelection()));
		progress = new ProgressBar(row, SWT.INDETERMINATE);
		progress.setVisible(false);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).applyTo(progress);
	}

	/** Takes what the first page has settled. */
	void use(Delivery next) {
		delivery = next;
		if (isChange != next.change().isPresent()) {
			isChange = !isChange;
			Optional<Path> typed = fields.folder();
			fields.folderText().setText(otherFolder.map(Path::toString).orElse(""));
			otherFolder = typed;
		}
		String version = String.valueOf(Delivery.versionOf(next.design()));
		setDescription(next.earlierVersion().isEmpty() ? NLS.bind(ExportMessages.describeFirst, version)
				: NLS.bind(ExportMessages.describeChange, String.valueOf(next.earlierVersion().getAsLong()), version));
	}

	@Override
	public void setVisible(boolean isVisible) {
		super.setVisible(isVisible);
		if (isVisible) {
			table.removeAll();
			anyway.setSelection(false);
			offer(anyway, false);
			offerFolder(!wizard.isOnline());
			collect.setEnabled(false);
			script.setEnabled(false);
			advice.setText(Messages.export_packingReading);
			read(Optional.empty());
			table.setFocus();
		}
	}

	private void offerFolder(boolean isOffered) {
		offer(row, isOffered);
		offer(fields.control(), isOffered);
	}

	private static void offer(Control control, boolean isOffered) {
		Controls.show(control, isOffered);
		control.getParent().layout();
	}

	/** What is being collected depends on the earlier pages. */
	@Override
	public IWizardPage getPreviousPage() {
		return job == null ? super.getPreviousPage() : null;
	}

	private void forgetReading() {
		readings++;
		shown = null;
		table.getDisplay().timerExec(-1, readAfterTyping);
		setPageComplete(false);
	}

	/** @param ended the collection that has just ended */
	private void read(Optional<CollectJob> ended) {
		forgetReading();
		int reading = readings;
		Delivery asked = delivery;
		Optional<Path> folder = fields.folder();
		Optional<Path> other = otherFolder;
		boolean isSealed = wizard.secrets().isSealing();
		boolean isSigned = wizard.secrets().signature().key().isPresent();
		boolean isOnline = wizard.isOnline();
		Display display = table.getDisplay();
		Job.createSystem(Messages.export_packingReading, (ICoreRunnable) _ -> {
			PackingState state = PackingState.read(asked, folder, other, isSealed, isSigned, isOnline);
			display.asyncExec(() -> {
				if (reading == readings && !table.isDisposed()) {
					show(state);
					ended.ifPresent(job -> showEnd(job, state));
				}
			});
		}).schedule();
	}

	private void show(PackingState state) {
		table.removeAll();
		state.rows().forEach(row -> new TableItem(table, SWT.NONE).setText(row));
		Stream.of(table.getColumns()).forEach(TableColumn::pack);
		Notes.show(advice, state.advice());
		// The field must not vanish when the user clears it.
		offerFolder(state.needsFolder() || row.getVisible());
		collect.setEnabled(state.canCollect());
		script.setEnabled(state.hasScript());
		offer(anyway, state.uncollected().isPresent());
		shown = state;
		check();
	}

	/** Bundles without their packages fail at a site without a network, so they need the user's word. */
	private void check() {
		if (shown == null) {
			return;
		}
		Optional<String> problem = fields.complaintOfFolder().or(shown::problem);
		if (problem.isEmpty() && !anyway.getSelection()) {
			problem = shown.uncollected().map(what -> NLS.bind(ExportMessages.uncollected, what));
		}
		Optional<String> chosen = shown.uncollected().map(what -> NLS.bind(ExportMessages.uncollectedChosen, what));
		setErrorMessage(null);
		setMessage(problem.orElse(chosen.orElse(null)), WARNING);
		setPageComplete(problem.isEmpty());
	}

	private void showEnd(CollectJob ended, PackingState state) {
		if (ended.problem().isEmpty()) {
			if (isPageComplete() && state.isComplete()) {
				setMessage(ExportMessages.complete, INFORMATION);
			} else if (isPageComplete() && state.uncollected().isEmpty()) {
				setMessage(ExportMessages.collected, WARNING);
			}
		} else if (isCanceled) {
			setMessage(ExportMessages.canceled, INFORMATION);
		} else {
			setErrorMessage(ended.problem().get());
			showOutput(ended);
		}
	}

	private void collectOrCancel() {
		if (job != null) {
			isCanceled = true;
			job.cancel();
			return;
		}
		Optional<String> complaint = fields.complaintOfFolder().or(fields::complaintOfSources);
		setErrorMessage(complaint.orElse(null));
		if (complaint.isPresent()) {
			more.setSelection(more.getSelection() || fields.complaintOfSources().isPresent());
			fields.showRare(more.getSelection());
			return;
		}
		if (fields.folder().isEmpty()) {
			fields.folderText().setText(
					DesignFiles.output(wizard.file(), isChange ? "-collected-change" : "-collected").toString());
		}
		if (fields.folder().isEmpty()) {
			setErrorMessage(fields.complaintOfFolder().orElseThrow());
			return;
		}
		job = new CollectJob(wizard.file(), delivery, fields.folder().get(), wizard.choices());
		isCanceled = false;
		forgetReading();
		setMessage(job.getName(), INFORMATION);
		showCollecting(true);
		job.schedule();
		follow();
	}

	private void follow() {
		if (job.getState() != Job.NONE) {
			showOutput(job);
			table.getDisplay().timerExec(OUTPUT_MILLIS, follow);
			return;
		}
		CollectJob ended = job;
		job = null;
		showCollecting(false);
		read(Optional.of(ended));
	}

	private void showOutput(CollectJob running) {
		String output = running.output();
		if (!output.equals(advice.getText())) {
			advice.setText(output);
			advice.setSelection(output.length());
		}
	}

	private void showCollecting(boolean isOn) {
		collect.setText(isOn ? ExportMessages.cancelCollecting : ExportMessages.collect);
		collect.setFocus();
		fields.setEnabled(!isOn);
		script.setEnabled(!isOn);
		refresh.setEnabled(!isOn);
		anyway.setEnabled(!isOn);
		progress.setVisible(isOn);
		getContainer().updateButtons();
	}

	private void saveScript() {
		Optional<Path> file = SaveDialog.ask(getShell(), ExportMessages.scriptTitle, ExportMessages.scriptMessage,
				DesignFiles.output(wizard.file(), "-collect.sh"));
		if (file.isEmpty()) {
			return;
		}
		String also = fields.also();
		boolean isSealed = wizard.secrets().isSealing();
		try {
			SlowWork.await(ExportMessages.scriptTitle, () -> {
				FileReplacement.put(file.get(), delivery.script(also, isSealed).getBytes(StandardCharsets.UTF_8));
				return file.get().getFileName();
			}).ifPresent(name -> {
				setErrorMessage(null);
				setMessage(NLS.bind(ExportMessages.scriptSaved, name), INFORMATION);
			});
		} catch (IOException e) {
			setErrorMessage(IoMessages.of(e));
		}
	}

	CollectFields fields() {
		return fields;
	}

	/** The collected folder for a change, or for a first installation. */
	Optional<Path> folder(boolean forChange) {
		return forChange == isChange ? fields.folder() : otherFolder;
	}

	Delivery delivery() {
		return delivery;
	}
}
