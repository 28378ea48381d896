package org.clusterwright.ui.preferences;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String general_badDomain;
	public static String general_designs;
	public static String general_domain;
	public static String general_editor;
	public static String general_format;
	public static String general_new;
	public static String general_noStack;
	public static String general_output;
	public static String general_outputHint;
	public static String general_results;
	public static String general_secrets;
	public static String general_secretsHint;
	public static String general_stack;
	public static String notes_hint;
	public static String notes_show;

	static {
		initializeMessages("org.clusterwright.ui.preferences.messages", Messages.class);
	}

	private Messages() {
	}
}
