package org.clusterwright.ui.editor.forms;

import org.eclipse.osgi.util.NLS;

/** The texts of the pages' outlines, their menus, and the dialogs that add things. */
public final class OutlineMessages extends NLS {
	public static String add;
	public static String edit;
	public static String addTitle;
	public static String estimating;
	public static String newWarnings;
	public static String drbdKeepsName;
	public static String loginUser;
	public static String loginPassword;
	public static String volumeNote;
	public static String showUnset;
	public static String showOne;
	public static String quickFix;
	public static String quickFixLink;
	public static String nothingToFix;
	public static String nothingToFixIn;
	public static String noQuickFix;
	public static String fixSyntaxFirst;
	public static String adds;
	public static String effects;
	public static String moreProblems;
	public static String anyway;
	public static String storage;
	public static String diskSize;
	public static String addresses;
	public static String addressOf;
	public static String roles;
	public static String bondNetworks;
	public static String bondMembers;
	public static String bondSettings;
	public static String replicaNetwork;
	public static String partitionPath;
	public static String usedFor;
	public static String actualSize;
	public static String volumeTitle;
	public static String rename;
	public static String remove;
	public static String up;
	public static String down;
	public static String paste;
	public static String pasteTooLong;
	public static String pasteTooWide;
	public static String pasteLine;
	public static String pasteHint;
	public static String options;
	public static String option;
	public static String psu;
	public static String route;
	public static String networkSwitch;
	public static String switchPort;
	public static String pdu;
	public static String host;
	public static String repositories;
	public static String repository;
	public static String repositoryUrl;
	public static String repositorySuite;
	public static String repositoryComponents;
	public static String repositoryPackages;
	public static String repositoryKey;
	public static String cables;
	public static String cablesNote;
	public static String cableDevice;
	public static String pluggedIn;
	public static String pluggedNothing;
	public static String plugIn;
	public static String switchPorts;
	public static String equipment;
	public static String equipmentNote;
	public static String fenceAgentAsk;
	public static String fenceMethod;
	public static String fencedBy;
	public static String notFenced;
	public static String disks;
	public static String drbdSettings;
	public static String groups;
	public static String physicalVolume;
	public static String services;
	public static String servicesNote;
	public static String guestDisk;
	public static String guestNic;
	public static String constraint;
	public static String member;
	public static String unchanged;
	public static String fenceReach;
	public static String plug;
	public static String delay;
	public static String rules;
	public static String drbdName;
	public static String configured;
	public static String agent;
	public static String secretTip;

	static {
		initializeMessages("org.clusterwright.ui.editor.forms.outline", OutlineMessages.class);
	}

	private OutlineMessages() {
	}
}
