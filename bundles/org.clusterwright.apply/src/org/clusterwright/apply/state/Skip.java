package org.clusterwright.apply.state;

import java.util.Locale;
import java.util.Set;

import org.clusterwright.apply.nodes.Scripts;

/** What the user wants left as it is, and unchecked: on a test cluster of other machines, for example. */
public enum Skip {
	/** That each node has one of its MAC addresses. */
	MACS,
	/** Installing packages, and setting what starts at boot. */
	PACKAGES,
	/** Disks, DRBD, volumes and file systems. */
	STORAGE,
	/** The build steps that follow the packages and files: kernel modules, SELinux, mail and so on. */
	SYSTEM,
	/** That a new node keeps its name servers. */
	DNS,
	/** That a node could start what it is about to get. */
	READINESS,
	/** That a service which has moved answers its clients. */
	CLIENTS,
	/** That a replica is current, where we cannot tell. One that is seen to be stale is still refused. */
	REPLICAS;

	/** The heading under which a survey notes them. */
	static final String SECTION = "skipped";

	public String word() {
		return name().toLowerCase(Locale.ROOT);
	}

	/** Shell commands that put them into a node's answer. */
	public static String asSection(Set<Skip> skipped) {
		return "ask " + SECTION + " printf '%s\\n' " + Scripts.words(skipped.stream().map(Skip::word).toList()) + "\n";
	}
}
