package org.clusterwright.remote.ui.console;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String console;
	public static String screen;
	public static String searching;
	public static String tab;

	static {
		initializeMessages(Messages.class.getPackageName() + ".messages", Messages.class);
	}

	private Messages() {
	}
}
