package org.clusterwright.remote.ui.resources;

import org.eclipse.osgi.util.NLS;

/** The texts of this package. */
public final class Messages extends NLS {
	public static String actionBan;
	public static String actionCheckFencing;
	public static String actionCleanup;
	public static String actionClear;
	public static String actionConfirmFenced;
	public static String actionCrash;
	public static String actionDisable;
	public static String actionDrill;
	public static String actionEnable;
	public static String actionFence;
	public static String actionMaintenanceOff;
	public static String actionMaintenanceOn;
	public static String actionMove;
	public static String actionReboot;
	public static String actionRestart;
	public static String actionSplitBrain;
	public static String actionStandby;
	public static String actionStart;
	public static String actionStop;
	public static String actionUnstandby;
	public static String actionUpdate;
	public static String anyNode;
	public static String asking;
	public static String banHere;
	public static String banLabel;
	public static String breakLock;
	public static String cancelNow;
	public static String canceled;
	public static String canceling;
	public static String cancelingAfterStep;
	public static String columnName;
	public static String columnState;
	public static String commandChanged;
	public static String commandHint;
	public static String updatesLabel;
	public static String updatesHint;
	public static String commandOrUpdates;
	public static String commandLabel;
	public static String connect;
	public static String details;
	public static String discardLabel;
	public static String done;
	public static String failed;
	public static String faults;
	public static String guest;
	public static String headingCaution;
	public static String headingCommands;
	public static String headingEffect;
	public static String headingFacts;
	public static String headingFound;
	public static String headingOpen;
	public static String hostConnect;
	public static String hostDisconnect;
	public static String hostMenu;
	public static String hostRemove;
	public static String hostSettings;
	public static String internalError;
	public static String list;
	public static String more;
	public static String moreActions;
	public static String moveLabel;
	public static String noDesign;
	public static String notConnected;
	public static String nothingToDo;
	public static String openTerminal;
	public static String planChanges;
	public static String predicting;
	public static String movesOnly;
	public static String noBrowser;
	public static String openReport;
	public static String skipClients;
	public static String skipReadiness;
	public static String skipReplicas;
	public static String checkReadiness;
	public static String checkReadinessTip;
	public static String readOnly;
	public static String readOnlyFailed;
	public static String readOnlyTip;
	public static String ready;
	public static String refused;
	public static String replicaLabel;
	public static String resume;
	public static String retry;
	public static String running;
	public static String showHistory;
	public static String showStatus;
	public static String stale;
	public static String staleAge;
	public static String typeNameAlone;
	public static String typeNameData;
	public static String typeNameOff;
	public static String typeNameOutage;
	public static String unknown;
	public static String verbMaintenanceOn;
	public static String verbSplitBrain;
	public static String whyAllNodes;
	public static String whyNodeTip;
	public static String whyTitle;
	public static String whyUnknown;
	public static String without;
	public static String showLog;
	public static String showInDesign;
	public static String why;
	public static String startAlone;

	static {
		NLS.initializeMessages("org.clusterwright.remote.ui.resources.messages", Messages.class);
	}

	private Messages() {
	}
}
