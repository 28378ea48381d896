package org.clusterwright.remote.ui.support;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String choosePage;
	public static String chooseSources;
	public static String failed;
	public static String include;
	public static String leaveOut;
	public static String missing;
	public static String more;
	public static String noBrowser;
	public static String noDesign;
	public static String open;
	public static String ownFiles;
	public static String saved;
	public static String task;
	public static String title;

	static {
		initializeMessages(Messages.class.getPackageName() + ".messages", Messages.class);
	}

	private Messages() {
	}
}
