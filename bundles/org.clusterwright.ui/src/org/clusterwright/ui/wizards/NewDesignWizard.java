package org.clusterwright.ui.wizards;

import org.clusterwright.core.editing.start.Question;
import org.clusterwright.ui.DecisionDialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.jface.wizard.Wizard;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.INewWizard;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.PlatformUI;

/** Asks the questions of a new design, one page for each topic, and saves the design. */
public final class NewDesignWizard extends Wizard implements INewWizard {
	private static final int WIDTH_LINES = 74;
	private static final int HEIGHT_LINES = 33;
	/** What the dialog adds above and below a page. */
	private static final int CHROME_LINES = 6;
	private static final int CHROME_PIXELS = 150;
	private static final int SIDE_PIXELS = 50;

	private NewDesignModel model;
	private ReviewPage review;

	/** A dialog in which Enter means Next up to the last page, although Finish is enabled on all. */
	public WizardDialog createDialog(Shell parent) {
		init(PlatformUI.getWorkbench(), StructuredSelection.EMPTY);
		return new WizardDialog(parent, this) {
			@Override
			public void updateButtons() {
				super.updateButtons();
				if (getCurrentPage() != review) {
					getShell().setDefaultButton(getButton(IDialogConstants.NEXT_ID));
				}
			}
		};
	}

	@Override
	public void init(IWorkbench workbench, IStructuredSelection selection) {
		setWindowTitle(Messages.window);
	}

	@Override
	public void addPages() {
		model = new NewDesignModel();
		for (Question.Topic topic : Question.Topic.values()) {
			addPage(new AnswerPage(topic, model));
		}
		review = new ReviewPage(model);
		addPage(review);
	}

	/** The dialog takes its size from the largest page. */
	@Override
	public void createPageControls(Composite container) {
		super.createPageControls(container);
		GC gc = new GC(container);
		int line = gc.getFontMetrics().getHeight();
		gc.dispose();
		Rectangle screen = container.getMonitor().getClientArea();
		GridData size = (GridData) ((Composite) getStartingPage().getControl()).getChildren()[1].getLayoutData();
		size.widthHint = Math.min(WIDTH_LINES * line, screen.width - SIDE_PIXELS);
		size.heightHint = Math.min(HEIGHT_LINES * line, screen.height - CHROME_LINES * line - CHROME_PIXELS);
	}

	@Override
	public IWizardPage getNextPage(IWizardPage page) {
		IWizardPage next = super.getNextPage(page);
		return next instanceof AnswerPage answers && answers.isEmpty() ? getNextPage(next) : next;
	}

	@Override
	public IWizardPage getPreviousPage(IWizardPage page) {
		IWizardPage previous = super.getPreviousPage(page);
		return previous instanceof AnswerPage answers && answers.isEmpty() ? getPreviousPage(previous) : previous;
	}

	@Override
	public boolean canFinish() {
		return review.canFinish();
	}

	@Override
	public boolean performCancel() {
		return !model.isAnswered() || DecisionDialog.discards(getShell());
	}

	@Override
	public boolean performFinish() {
		model.rememberStack();
		return review.finish();
	}

	@Override
	public void dispose() {
		if (model != null) {
			model.close();
		}
		super.dispose();
	}
}
