package org.clusterwright.ui.export;

import org.eclipse.osgi.util.NLS;

/** The texts for a change and for collecting. */
public final class ExportMessages extends NLS {
	public static String also;
	public static String alsoHint;
	public static String attention;
	public static String atSite;
	public static String beforeLeaving;
	public static String bring;
	public static String cancelCollecting;
	public static String canceled;
	public static String change;
	public static String changeRefused;
	public static String changed;
	public static String collect;
	public static String collectFailed;
	public static String collected;
	public static String collecting;
	public static String complete;
	public static String contents;
	public static String describeChange;
	public static String describeFirst;
	public static String downloaded;
	public static String downloads;
	public static String downloadsFrom;
	public static String first;
	public static String folderNote;
	public static String installed;
	public static String installedOpen;
	public static String keepPassphrase;
	public static String lacks;
	public static String moreOptions;
	public static String mib;
	public static String noFolderYet;
	public static String nothingElse;
	public static String noSystem;
	public static String noSystemYet;
	public static String ofCluster;
	public static String ofSite;
	public static String ofNode;
	public static String offline;
	public static String online;
	public static String planning;
	public static String reach;
	public static String readingEarlier;
	public static String readingKey;
	public static String refresh;
	public static String saveScript;
	public static String scriptMessage;
	public static String scriptSaved;
	public static String scriptTitle;
	public static String since;
	public static String sinceEmpty;
	public static String sinceHint;
	public static String sources;
	public static String sourcesHint;
	public static String stepCarry;
	public static String stepCopy;
	public static String stepRpm;
	public static String stepTar;
	public static String unsaved;
	public static String uncollected;
	public static String uncollectedAnyway;
	public static String uncollectedChosen;
	public static String uncollectedLater;
	public static String willLack;

	static {
		NLS.initializeMessages("org.clusterwright.ui.export.messages", ExportMessages.class);
	}

	private ExportMessages() {
	}
}
