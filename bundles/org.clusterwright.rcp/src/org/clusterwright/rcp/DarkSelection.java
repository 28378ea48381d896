package org.clusterwright.rcp;

import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;

/**
 * The platform's dark theme shows selected text in gray on dark blue, a contrast of 3.6 to 1. This makes it white on a
 * lighter blue, 6.5 to 1. A style sheet cannot, because the platform's comes first. The user's own colors stay.
 */
final class DarkSelection {
	private DarkSelection() {
	}

	static void brighten() {
		replace("AbstractTextEditor.Color.SelectionForeground", "147,161,161", "255,255,255");
		replace("AbstractTextEditor.Color.SelectionBackground", "33,66,131", "38,92,176");
	}

	private static void replace(String key, String platform, String ours) {
		IEclipsePreferences editors = InstanceScope.INSTANCE.getNode("org.eclipse.ui.editors");
		Runnable replace = () -> {
			if (platform.equals(editors.get(key, null))) {
				editors.put(key, ours);
			}
		};
		editors.addPreferenceChangeListener(_ -> replace.run());
		replace.run();
	}
}
