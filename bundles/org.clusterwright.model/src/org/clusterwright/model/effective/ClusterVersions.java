package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The versions of Pacemaker and corosync, each with one to three numbers. One that lacks a number, such as 2.0, stands
 * for the latest release of that series.
 */
public record ClusterVersions(String pacemaker, String corosync) {
	public static final String PACEMAKER_KEY = "pacemaker-version";
	public static final String COROSYNC_KEY = "corosync-version";
	/** A regular expression for a version. */
	public static final String FORM = "[1-9](?:\\.[0-9]{1,3}){0,2}";
	/** Prints what {@link #pacemakerIn} and {@link #corosyncIn} read. It needs no running cluster. */
	public static final String COMMAND = "cibadmin --version && corosync -v";
	/** Why nothing is built on a stack that does not know its system, as a clause. */
	public static final String NO_SYSTEM = "the stack other knows no distribution's packages, paths or units";

	private static final Pattern PACEMAKER = Pattern.compile("(?m)^Pacemaker (" + FORM + ")");
	private static final Pattern COROSYNC = Pattern.compile("Corosync Cluster Engine, version '(" + FORM + ")");

	public static Optional<String> pacemakerIn(String output) {
		return PACEMAKER.matcher(output).results().map(match -> match.group(1)).findFirst();
	}

	public static Optional<String> corosyncIn(String output) {
		return COROSYNC.matcher(output).results().map(match -> match.group(1)).findFirst();
	}

	public boolean pacemakerIsBefore(String version) {
		return isBefore(pacemaker, version);
	}

	public boolean corosyncIsBefore(String version) {
		return isBefore(corosync, version);
	}

	/** 1.1, 2.0, 2.1 or the major version. A CIB that suits one release suits the later ones of its generation. */
	public String pacemakerGeneration() {
		if (pacemakerIsBefore("2")) {
			return "1.1";
		}
		return pacemakerIsBefore("2.1") ? "2.0" : pacemakerIsBefore("3") ? "2.1" : pacemaker.substring(0, 1);
	}

	/** The major version. */
	public String corosyncGeneration() {
		return corosync.substring(0, 1);
	}

	private static boolean isBefore(String version, String limit) {
		String[] numbers = version.split("\\.");
		String[] limits = limit.split("\\.");
		for (int i = 0; i < Math.min(numbers.length, limits.length); i++) {
			if (Integer.parseInt(numbers[i]) != Integer.parseInt(limits[i])) {
				return Integer.parseInt(numbers[i]) < Integer.parseInt(limits[i]);
			}
		}
		return false;
	}
}
