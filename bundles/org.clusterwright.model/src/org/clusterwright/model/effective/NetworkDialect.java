package org.clusterwright.model.effective;

import java.util.regex.Pattern;

/**
 * How a stack's nodes configure their network.
 *
 * @param program       what reads the interface files, for messages
 * @param fullNameFirst whether a node's line in /etc/hosts starts with its fully qualified name
 * @param ethtool       the values of a NIC's {@code ethtool} parameter that the files can express
 * @param optionSyntax  a sentence without its period that says how native options are written; may be empty
 * @param hasProfiles   whether each device has a profile of its own, which one bad value makes useless as a whole
 */
public record NetworkDialect(String program, Naming naming, boolean fullNameFirst, Pattern ethtool, String optionSyntax,
		boolean hasProfiles) {
	/** How a NIC with a known MAC address gets its name. */
	public enum Naming {
		/** A udev rule assigns any name, even one of the kernel's. */
		UDEV_RULES,
		/** A .link file names every NIC. */
		LINK_FILES,
		/** Profiles find their NICs by MAC address; only those that something refers to by name get a .link file. */
		LINK_FILES_WHERE_NEEDED
	}
}
