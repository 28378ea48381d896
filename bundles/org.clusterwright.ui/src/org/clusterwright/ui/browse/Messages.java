package org.clusterwright.ui.browse;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String designs_addNode;
	public static String designs_delete;
	public static String designs_deleteAsk;
	public static String designs_folder;
	public static String designs_forget;
	public static String designs_none;
	public static String designs_open;
	public static String designs_unavailable;
	public static String search_all;
	public static String search_count;
	public static String search_file;
	public static String search_go;
	public static String search_hint;
	public static String search_many;
	public static String search_nodes;
	public static String search_noFiles;
	public static String search_none;
	public static String search_stale;
	public static String search_text;
	public static String search_title;

	static {
		initializeMessages("org.clusterwright.ui.browse.messages", Messages.class);
	}

	private Messages() {
	}
}
