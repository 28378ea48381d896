package org.clusterwright.remote.ui.terminal;

import org.eclipse.jface.action.Action;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;

/** The button that gives the terminals the whole window, and that then leads back to the other views. */
final class WholeWindow extends Action {
	private final IViewPart view;
	private final IWorkbenchPage page;

	/** @param area the contents of the view */
	WholeWindow(IViewPart view, Composite area) {
		super(Messages.window_whole);
		this.view = view;
		page = view.getSite().getPage();
		view.getViewSite().getActionBars().getToolBarManager().add(this);
		// The platform has its own ways to maximize and restore a view, and tells of none.
		area.addListener(SWT.Resize, _ -> area.getDisplay().asyncExec(() -> {
			if (!area.isDisposed()) {
				rename();
			}
		}));
	}

	@Override
	public void run() {
		set(!isWhole());
		view.setFocus();
	}

	private boolean isWhole() {
		return page.getPartState(page.getReference(view)) == IWorkbenchPage.STATE_MAXIMIZED;
	}

	void set(boolean whole) {
		if (whole != isWhole()) {
			page.setPartState(page.getReference(view),
					whole ? IWorkbenchPage.STATE_MAXIMIZED : IWorkbenchPage.STATE_RESTORED);
			rename();
		}
	}

	private void rename() {
		String label = isWhole() ? Messages.window_back : Messages.window_whole;
		if (!label.equals(getText())) {
			setText(label);
			view.getViewSite().getActionBars().updateActionBars();
		}
	}
}
