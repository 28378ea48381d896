package org.clusterwright.remote.ui.runbook;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String confirm_ask;
	public static String confirm_askToType;
	public static String confirm_do;
	public static String confirm_type;
	public static String send_notConnected;
	public static String confirm_title;
	public static String empty;
	public static String send_all;
	public static String send_both;
	public static String send_hint;
	public static String send_notReady;
	public static String send_noProgram;
	public static String send_on;
	public static String send_title;
	public static String sent;
	public static String warning;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.runbook.messages", Messages.class);
	}

	private Messages() {
	}
}
