package org.clusterwright.ui.imports;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.jface.dialogs.ErrorDialog;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.jface.wizard.Wizard;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;

/** Imports existing configuration files into a new design or the open one. */
public final class ImportWizard extends Wizard {

	private final IWorkbenchPage page;
	private final ImportModel model;
	private final SavePage save;
	private final Runnable saved;
	private final DifferencesPage differences;

	/** Only saves what has been read already. */
	private ImportWizard(IWorkbenchPage page, Reading reading, Runnable saved) {
		this.page = page;
		this.saved = saved;
		model = new ImportModel(Optional.empty());
		model.reading = reading;
		save = new SavePage(model);
		differences = new DifferencesPage(model);
		List.of(new FilesPage(model), new ReviewPage(model), save).forEach(this::addPage);
		setWindowTitle(Messages.window);
		setNeedsProgressMonitor(true);
	}

	private ImportWizard(IWorkbenchPage page, List<String> sources) {
		saved = () -> { };
		this.page = page;
		model = new ImportModel(EditedDesign.of(page.getActiveEditor()).filter(design -> design.document() != null));
		save = new SavePage(model);
		differences = new DifferencesPage(model);
		List.of(new SourcesPage(model, sources), new FilesPage(model), new ReviewPage(model), save, differences).forEach(this::addPage);
		setWindowTitle(Messages.window);
		setNeedsProgressMonitor(true);
	}

	/** Opens the wizard with these paths as its first sources, and returns at once. */
	public static void open(IWorkbenchWindow window, List<String> sources) {
		new ImportDialog(window.getShell(), new ImportWizard(window.getActivePage(), sources)).open();
	}

	/**
	 * Imports files that were read from running nodes, which is slow. The result opens the wizard for them, on the UI thread.
	 *
	 * @param saved called once the new design is the active editor
	 * @throws IOException if no design can be made of them
	 */
	public static Runnable prepare(IWorkbenchWindow window, String address, List<FoundFile> files, Runnable saved) throws IOException {
		Reading reading = Reading.of(List.of(new Source(address, Optional.empty(), files, Optional.empty(), false)), Optional.empty());
		if (reading.refusal().isPresent()) {
			throw new IOException(reading.refusal().get());
		}
		return () -> new ImportDialog(window.getShell(), new ImportWizard(window.getActivePage(), reading, saved)).open();
	}

	private ImportPage last() {
		return model.merging ? differences : save;
	}

	@Override
	public IWizardPage getNextPage(IWizardPage current) {
		if (current == last()) {
			return null;
		}
		return current instanceof ReviewPage ? last() : super.getNextPage(current);
	}

	@Override
	public boolean canFinish() {
		IWizardPage current = getContainer().getCurrentPage();
		return current != null && current.isPageComplete() && (current == last() || model.hasNewDesign());
	}

	@Override
	public boolean performFinish() {
		// Only the first page says where Finish saves the design.
		IWizardPage current = getContainer().getCurrentPage();
		if (current != last() && !(current instanceof SourcesPage && save.canBeSkipped())) {
			getContainer().showPage(save);
			return false;
		}
		try {
			boolean finished = model.merging ? differences.finish() : save.finish(page);
			if (finished) {
				saved.run();
			}
			return finished;
		} catch (IOException e) {
			getContainer().showPage(last());
			last().setErrorMessage(NLS.bind(Messages.save_failed, IoMessages.of(e)));
			return false;
		} catch (CoreException e) {
			ErrorDialog.openError(getShell(), Messages.window, Messages.save_notOpened, e.getStatus());
			return true;
		}
	}
}
