package org.clusterwright.ui.monitoring;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String badUrl;
	public static String links;
	public static String message;
	public static String next;
	public static String rules;
	public static String saved;
	public static String scrape;
	public static String title;
	public static String url;

	static {
		NLS.initializeMessages("org.clusterwright.ui.monitoring.messages", Messages.class);
	}

	private Messages() {
	}
}
