package org.clusterwright.core.runbook;

/** Headings that every stack's runbook has, so that shared chapters can refer to them. */
public final class Headings {
	public static final String SILENT = "A node does not answer";
	public static final String FENCING = "Fencing fails";
	public static final String QUORUM = "The cluster has lost quorum";
	public static final String SERVICE = "A service is down";
	public static final String FROZEN = "DRBD has frozen I/O";
	public static final String SPLIT = "Split brain";
	public static final String COLD_START = "All power was lost";
	public static final String ONE_BACK = "Only one node comes back";
	public static final String PLANNED = "Planned work";
	public static final String OUT = "Take a node out";
	public static final String BACK = "Bring a node back";
	public static final String CHANGE = "Change the configuration";
	public static final String PASSWORD = "Change a password";
	public static final String STOP = "Stop the whole cluster";
	public static final String NODE_SETUP = "Prepare the nodes";
	public static final String SSH = "SSH between the nodes";
	public static final String FILES = "Reference: the files";

	private Headings() {
	}

	/** The heading for what to do when not all of it comes back. */
	public static String partly(RunbookCluster site) {
		return site.nodes().size() == 2 ? ONE_BACK : "Not all nodes come back";
	}

	public static String link(String title) {
		return "[[" + title + "]]";
	}
}
