package org.clusterwright.rcp;

import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.IEclipsePreferences.IPreferenceChangeListener;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Shell;

/** Leaving the dark theme gives widgets back the colors they were created with, which are dark too. This keeps them readable until the restart. */
final class ThemeLeftovers {
	private static final int MIDDLE_GRAY = 3 * 128;

	private ThemeLeftovers() {
	}

	/** Watches the theme for as long as the preferences are open. */
	static void clearWhileOpen(Shell preferences) {
		Display display = preferences.getDisplay();
		IEclipsePreferences themes = InstanceScope.INSTANCE.getNode("org.eclipse.e4.ui.css.swt.theme");
		IPreferenceChangeListener changed = event -> {
			if (event.getKey().equals("themeid") && !String.valueOf(event.getNewValue()).contains("dark")) {
				display.asyncExec(() -> {
					for (Shell shell : display.getShells()) {
						clear(shell);
						shell.reskin(SWT.ALL);
					}
				});
			}
		};
		themes.addPreferenceChangeListener(changed);
		preferences.addListener(SWT.Dispose, e -> themes.removePreferenceChangeListener(changed));
	}

	private static void clear(Control control) {
		if (isDark(control.getBackground())) {
			control.setBackground(new Color(255, 255, 255));
		}
		if (!isDark(control.getForeground())) {
			control.setForeground(new Color(0, 0, 0));
		}
		if (control instanceof Link link) {
			link.setLinkForeground(null);
		} else if (control instanceof Composite parent) {
			for (Control child : parent.getChildren()) {
				clear(child);
			}
		}
	}

	private static boolean isDark(Color color) {
		return color.getRed() + color.getGreen() + color.getBlue() < MIDDLE_GRAY;
	}
}
