package org.clusterwright.ui.editor.forms.pages;

import org.eclipse.osgi.util.NLS;

/** The texts of the Overview page. */
public final class OverviewMessages extends NLS {
	public static String overview_algorithm;
	public static String overview_autoTieBreaker;
	public static String overview_cipher;
	public static String overview_hash;
	public static String overview_migrate;
	public static String overview_noQuorumPolicy;
	public static String overview_pacemaker;
	public static String overview_priorityDelay;
	public static String overview_qdevice;
	public static String overview_alerts;
	public static String overview_alertMail;
	public static String overview_alertSender;
	public static String overview_alertRelay;
	public static String overview_qnetdHost;
	public static String overview_stickiness;
	public static String overview_stonithAction;
	public static String overview_stonithTimeout;
	public static String overview_waitForAll;
	public static String overview_cleanStart;
	public static String overview_cluster;
	public static String overview_clusterId;
	public static String overview_columnInterval;
	public static String overview_columnProgram;
	public static String overview_columnScore;
	public static String overview_columnTko;
	public static String overview_consensus;
	public static String overview_counts;
	public static String overview_domain;
	public static String overview_ntp;
	public static String overview_timezone;
	public static String overview_expectedVotes;
	public static String overview_fencing;
	public static String overview_heuristics;
	public static String overview_identity;
	public static String overview_join;
	public static String overview_keyfile;
	public static String overview_multicast;
	public static String overview_noHeuristics;
	public static String overview_overrideTime;
	public static String overview_parameters;
	public static String overview_port;
	public static String overview_postFailDelay;
	public static String overview_postJoinDelay;
	public static String overview_quorum;
	public static String overview_quorumDisk;
	public static String overview_quorumKind;
	public static String overview_quorumdDevice;
	public static String overview_quorumdInterval;
	public static String overview_quorumdLabel;
	public static String overview_quorumdMasterWins;
	public static String overview_quorumdMinScore;
	public static String overview_quorumdTko;
	public static String overview_quorumdVotes;
	public static String overview_raise;
	public static String overview_retransmits;
	public static String overview_rrp;
	public static String overview_secauth;
	public static String overview_skipUndefined;
	public static String overview_stack;
	public static String overview_title;
	public static String overview_token;
	public static String overview_totem;
	public static String overview_transport;
	public static String overview_twoNode;
	public static String overview_version;
	public static String overview_votes;
	public static String overview_failures;
	public static String overview_survives;
	public static String overview_otherFailures;
	public static String overview_services;
	public static String overview_onNodes;
	public static String overview_manyNodes;
	public static String overview_noServices;
	public static String overview_moreServices;
	public static String overview_addressTip;
	public static String overview_nodesTip;
	public static String overview_volumesTip;
	public static String overview_noPrediction;
	public static String overview_allFailures;
	public static String overview_next;
	public static String overview_nextWhatIf;
	public static String overview_nextError;
	public static String overview_nextMacs;
	public static String overview_moreFailures;
	public static String overview_fix;
	public static String overview_fixWindow;
	public static String overview_fixHelps;
	public static String overview_fixSurvives;
	public static String overview_fixApply;
	public static String overview_fixed;
	public static String overview_show;
	public static String overview_showError;
	public static String overview_showProblem;
	public static String overview_nextNeverStarts;
	public static String overview_nextPlan;
	public static String overview_plan;
	public static String overview_enterMacs;
	public static String overview_export;
	public static String overview_runbook;
	public static String overview_nextInstall;
	public static String overview_nextUncollected;
	public static String overview_nextAgain;
	public static String overview_nextPackages;
	public static String overview_add;
	public static String overview_pictureTip;

	static {
		initializeMessages("org.clusterwright.ui.editor.forms.pages.messages", OverviewMessages.class);
	}

	private OverviewMessages() {
	}
}
