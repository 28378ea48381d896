package org.clusterwright.rcp;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPart;
import org.eclipse.ui.IWorkbenchPartReference;
import org.eclipse.ui.IWorkbenchWindow;

/**
 * Sees to it that something in the active window has the focus, because SWT delivers no key otherwise. The focus is
 * lost when its control is hidden, or when a part is activated that has nothing to show yet.
 */
final class FocusKeeper implements IPartListener2, Runnable {
	/** Leaves time for code that is about to move the focus itself. */
	private static final int DELAY_MILLIS = 200;

	private final IWorkbenchWindow window;
	private final Shell shell;
	private final Display display;

	private FocusKeeper(IWorkbenchWindow window) {
		this.window = window;
		shell = window.getShell();
		display = shell.getDisplay();
	}

	static void install(IWorkbenchWindow window) {
		FocusKeeper keeper = new FocusKeeper(window);
		Listener check = _ -> keeper.checkSoon();
		keeper.display.addFilter(SWT.FocusOut, check);
		keeper.shell.addListener(SWT.Activate, check);
		keeper.shell.addDisposeListener(_ -> keeper.display.removeFilter(SWT.FocusOut, check));
		window.getPartService().addPartListener(keeper);
	}

	@Override
	public void partActivated(IWorkbenchPartReference part) {
		checkSoon();
	}

	private void checkSoon() {
		display.timerExec(DELAY_MILLIS, this);
	}

	@Override
	public void run() {
		if (!isLost()) {
			return;
		}
		IWorkbenchPart part = window.getPartService().getActivePart();
		if (part != null) {
			part.setFocus();
		}
		if (isLost()) {
			shell.forceFocus();
		}
	}

	private boolean isLost() {
		return display.getActiveShell() == shell && display.getFocusControl() == null;
	}
}
