package org.clusterwright.ui.wizards;

import org.eclipse.osgi.util.NLS;

/** The texts of the wizards; those of the questions are in the core. */
public final class Messages extends NLS {
	public static String example_description;
	public static String example_gfs2;
	public static String example_threeNodes;
	public static String example_threeNodesDescription;
	public static String example_title;
	public static String example_tutorial;
	public static String example_tutorialDescription;
	public static String example_window;
	public static String file;
	public static String file_browse;
	public static String file_exists;
	public static String file_failed;
	public static String file_relative;
	public static String like;
	public static String like_chosen;
	public static String like_tip;
	public static String like_unreadable;
	public static String machines;
	public static String machines_ask;
	public static String machines_chosen;
	public static String machines_legacy;
	public static String machines_many;
	public static String machines_progress;
	public static String machines_read;
	public static String machines_tip;
	public static String machines_window;
	public static String review_description;
	public static String review_errors;
	public static String review_summary;
	public static String review_source;
	public static String review_services;
	public static String review_nodes;
	public static String review_networks;
	public static String review_fencing;
	public static String review_noMethod;
	public static String review_disks;
	public static String review_title;
	public static String window;
	public static String more;
	public static String addressOf;

	static {
		initializeMessages("org.clusterwright.ui.wizards.messages", Messages.class);
	}

	private Messages() {
	}
}
