package org.clusterwright.rcp;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Shell;

/**
 * Keeps the tool bars of views off their contents. When a perspective comes back, GTK reports too great a height for a moment, and the tab folder
 * drops the tool bar below the tabs until it is next resized (SWT issue 3608).
 */
final class ViewToolBars {
	/** GTK allocates sizes with its next frame, which is late on a busy machine. */
	private static final int[] SETTLE_MILLIS = { 50, 300, 1500 };

	private ViewToolBars() {
	}

	static void keepInPlace(Shell window) {
		Display display = window.getDisplay();
		Listener moved = e -> {
			if (e.widget instanceof Composite tools && tools.getParent() instanceof CTabFolder folder && folder.getTopRight() == tools
					&& tools.getLocation().y >= folder.getTabHeight()) {
				for (int millis : SETTLE_MILLIS) {
					display.timerExec(millis, () -> layOut(folder));
				}
			}
		};
		display.addFilter(SWT.Move, moved);
		window.addListener(SWT.Dispose, e -> display.removeFilter(SWT.Move, moved));
	}

	private static void layOut(CTabFolder folder) {
		if (!folder.isDisposed()) {
			folder.notifyListeners(SWT.Resize, new Event());
			folder.layout(true);
		}
	}
}
