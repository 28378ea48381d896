package org.clusterwright.ui.imports;

import java.lang.reflect.InvocationTargetException;
import org.eclipse.jface.operation.IRunnableWithProgress;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;

/** A wizard dialog with room for two texts side by side, even with a large font on a small screen. */
final class ImportDialog extends WizardDialog {

	private static final int WIDTH_CHARS = 175;
	private static final int HEIGHT_LINES = 44;
	/** Room for the window's frame, in pixels. */
	private static final int SCREEN_MARGIN = 40;

	ImportDialog(Shell parent, ImportWizard wizard) {
		super(parent, wizard);
		setHelpAvailable(true);
		setBlockOnOpen(false);
	}

	@Override
	protected Point getInitialSize() {
		Rectangle screen = getParentShell().getMonitor().getClientArea();
		return new Point(Math.min(convertWidthInCharsToPixels(WIDTH_CHARS), screen.width - SCREEN_MARGIN),
				Math.min(convertHeightInCharsToPixels(HEIGHT_LINES), screen.height - SCREEN_MARGIN));
	}

	@Override
	public void create() {
		super.create();
		makeRoomForProgress(false);
	}

	@Override
	public void run(boolean fork, boolean cancelable, IRunnableWithProgress work) throws InvocationTargetException, InterruptedException {
		makeRoomForProgress(true);
		try {
			super.run(fork, cancelable, work);
		} finally {
			makeRoomForProgress(false);
		}
	}

	/** Escape stops the work in progress before it closes the dialog. */
	@Override
	protected void handleShellCloseEvent() {
		if (getProgressMonitor() instanceof Control bar && bar.isVisible()) {
			getProgressMonitor().setCanceled(true);
		} else {
			super.handleShellCloseEvent();
		}
	}

	private void makeRoomForProgress(boolean shown) {
		if (getProgressMonitor() instanceof Control bar && !bar.isDisposed() && bar.getLayoutData() instanceof GridData data) {
			data.exclude = !shown;
			bar.getParent().layout();
		}
	}
}
