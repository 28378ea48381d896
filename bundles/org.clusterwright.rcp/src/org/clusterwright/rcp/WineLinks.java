package org.clusterwright.rcp;

import org.eclipse.core.runtime.ILog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;

/**
 * Wine's link control deletes its font when it is destroyed, though all other controls share that font. And if a click
 * destroys it, as on Welcome, it then writes to freed memory, which crashes the desktop later.
 */
final class WineLinks {
	private static final int WM_SETFONT = 0x30;
	private static final Object POSTPONED = new Object();

	private WineLinks() {
	}

	/** Does nothing except under Wine. */
	static void install(Display display) {
		if (SWT.getPlatform().equals("win32") && System.getenv("WINECONFIGDIR") != null) {
			display.addFilter(SWT.Dispose, event -> {
				if (event.widget instanceof Link link) {
					takeFont(link);
				}
			});
			display.addFilter(SWT.Selection, event -> {
				if (event.widget instanceof Link link && event.data != POSTPONED) {
					postpone(event, link);
				}
			});
		}
	}

	private static void postpone(Event click, Link link) {
		Event later = new Event();
		later.text = click.text;
		later.data = POSTPONED;
		click.type = SWT.None;
		link.getDisplay().asyncExec(() -> {
			if (!link.isDisposed()) {
				link.notifyListeners(SWT.Selection, later);
			}
		});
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
