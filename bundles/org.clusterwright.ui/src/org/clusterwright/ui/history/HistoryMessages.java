package org.clusterwright.ui.history;

import org.eclipse.osgi.util.NLS;

/** The texts about the versions of a design. */
public final class HistoryMessages extends NLS {
	public static String title;
	public static String other;
	public static String version;
	public static String restore;
	public static String saved;
	public static String oldest;
	public static String layoutOnly;
	public static String added;
	public static String removed;
	public static String replaced;
	public static String andMore;
	public static String tooLarge;
	public static String encoding;

	static {
		initializeMessages("org.clusterwright.ui.history.messages", HistoryMessages.class);
	}

	private HistoryMessages() {
	}
}
