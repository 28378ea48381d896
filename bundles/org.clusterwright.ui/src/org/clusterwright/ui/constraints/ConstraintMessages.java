package org.clusterwright.ui.constraints;

import org.eclipse.osgi.util.NLS;

/** The texts about constraints. */
public final class ConstraintMessages extends NLS {
	public static String addLong;
	public static String addRule;
	public static String addSet;
	public static String addTitle;
	public static String colocation;
	public static String colocationHelp;
	public static String edit;
	public static String editLong;
	public static String editTitle;
	public static String filter;
	public static String generated;
	public static String generatedQuestion;
	public static String goTo;
	public static String help;
	public static String location;
	public static String locationHelp;
	public static String loop;
	public static String meaning;
	public static String order;
	public static String orderHelp;
	public static String pick;
	public static String remove;
	public static String removeLong;
	public static String removeQuestion;
	public static String scoreHelp;
	public static String ticket;
	public static String ticketHelp;
	public static String title;
	public static String type;
	public static String unset;
	public static String useRule;
	public static String useSets;
	public static String usualId;
	public static String which;

	static {
		initializeMessages("org.clusterwright.ui.constraints.messages", ConstraintMessages.class);
	}

	private ConstraintMessages() {
	}
}
