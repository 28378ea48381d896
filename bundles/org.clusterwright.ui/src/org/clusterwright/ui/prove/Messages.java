package org.clusterwright.ui.prove;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String all;
	public static String broken;
	public static String cancelled;
	public static String column_basis;
	public static String column_result;
	public static String column_test;
	public static String column_what;
	public static String compare;
	public static String compareFile;
	public static String compareMessage;
	public static String compareNow;
	public static String compareTitle;
	public static String comparisonSaved;
	public static String heading;
	public static String image;
	public static String intro;
	public static String obstacle;
	public static String open;
	public static String openFailed;
	public static String otherStack;
	public static String predicted;
	public static String resultsSaved;
	public static String saveMessage;
	public static String saveResults;
	public static String saveTitle;
	public static String saved;
	public static String start;
	public static String startAgain;
	public static String stop;
	public static String stopAsk;
	public static String stopping;
	public static String title;
	public static String waiting;

	static {
		NLS.initializeMessages("org.clusterwright.ui.prove.messages", Messages.class);
	}

	private Messages() {
	}
}
