package org.clusterwright.ui.preview;

import org.eclipse.osgi.util.NLS;

/** What the pane says under a file that does not keep every added line. */
final class HintMessages extends NLS {
	public static String settings;
	public static String values;

	static {
		NLS.initializeMessages("org.clusterwright.ui.preview.hints", HintMessages.class);
	}

	private HintMessages() {
	}
}
