package org.clusterwright.rcp;

import org.eclipse.core.runtime.ILog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Link;

/**
 * Wine's link control deletes its font when it is destroyed. All other controls share that font, so closing Welcome
 * would garble them and can crash the desktop.
 */
final class WineLinks {
	private static final int WM_SETFONT = 0x30;

	private WineLinks() {
	}

	/** Does nothing except under Wine. */
	static void keepFonts(Display display) {
		if (SWT.getPlatform().equals("win32") && System.getenv("WINECONFIGDIR") != null) {
			display.addFilter(SWT.Dispose, event -> {
				if (event.widget instanceof Link link) {
					takeFont(link);
				}
			});
		}
	}

	/** {@code setFont(null)} would give it the shared font again. */
	private static void takeFont(Link link) {
		try {
			Link.class.getClassLoader().loadClass("org.eclipse.swt.internal.win32.OS")
					.getMethod("SendMessage", long.class, int.class, long.class, long.class)
					.invoke(null, Link.class.getField("handle").get(link), WM_SETFONT, 0L, 0L);
		} catch (ReflectiveOperationException e) {
			ILog.of(WineLinks.class).error("The font of a link cannot be kept", e);
		}
	}
}
