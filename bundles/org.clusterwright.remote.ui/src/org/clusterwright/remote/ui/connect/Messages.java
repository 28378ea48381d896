package org.clusterwright.remote.ui.connect;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String address;
	public static String addressHint;
	public static String cancel;
	public static String canceled;
	public static String configuration;
	public static String configurationCount;
	public static String connect;
	public static String connected;
	public static String importing;
	public static String internalError;
	public static String intro;
	public static String keep;
	public static String keepHint;
	public static String keeping;
	public static String legacy;
	public static String legacyAdvice;
	public static String nodes;
	public static String noneConnected;
	public static String resources;
	public static String resourcesUnknown;
	public static String running;
	public static String sound;
	public static String title;
	public static String titleOf;
	public static String unchecked;
	public static String unread;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.connect.messages", Messages.class);
	}

	private Messages() {
	}
}
