package org.clusterwright.ui.diagram;

import org.eclipse.osgi.util.NLS;

/** The texts of the diagrams. */
final class DiagramMessages extends NLS {
	public static String backing;

	static {
		initializeMessages("org.clusterwright.ui.diagram.messages", DiagramMessages.class);
	}

	private DiagramMessages() {
	}
}
