package org.clusterwright.ui.imports;

import java.io.IOException;
import java.util.List;
import org.clusterwright.core.files.IoMessages;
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
	private final DifferencesPage differences;

	private ImportWizard(IWorkbenchPage page, List<String> sources) {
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
		return getContainer().getCurrentPage() == last() && last().isPageComplete();
	}

	@Override
	public boolean performFinish() {
		try {
			return model.merging ? differences.finish() : save.finish(page);
		} catch (IOException e) {
			last().setErrorMessage(NLS.bind(Messages.save_failed, IoMessages.of(e)));
			return false;
		} catch (CoreException e) {
			ErrorDialog.openError(getShell(), Messages.window, Messages.save_notOpened, e.getStatus());
			return true;
		}
	}
}
