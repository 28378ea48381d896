package org.clusterwright.ui.diagram;

import org.eclipse.osgi.util.NLS;

/** The texts of a diagram's menu. */
final class MenuMessages extends NLS {
	public static String export;
	public static String whatIf;

	static {
		NLS.initializeMessages("org.clusterwright.ui.diagram.menu", MenuMessages.class);
	}

	private MenuMessages() {
	}
}
