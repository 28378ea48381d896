package org.clusterwright.remote.sudo;

import org.clusterwright.model.text.ShellQuote;

/**
 * Runs a script as root if sudo allows that without a password, and otherwise as the user who has logged in. Root's
 * PATH keeps only the directories that no other account can change.
 */
public final class RootCommand {
	private static final String LAUNCHER = RootOnly.PRELUDE
			+ "if [ \"$(id -u)\" != 0 ] && sudo -n sh -c : < /dev/null > /dev/null 2>&1; "
			+ "then exec sudo -n sh -c \"$@\"; fi; exec sh -c \"$@\"";

	private RootCommand() {
	}

	/** As {@link #of}, for a sudo that reads the password from the first line of standard input. */
	public static String withPassword(String script) {
		return "exec sudo -k -S -p '' sh -c " + ShellQuote.single(RootOnly.PRELUDE + script);
	}

	/** A command for the login shell. Words appended to it become the script's $0 and arguments. */
	public static String of(String script) {
		return "exec /bin/sh -c " + ShellQuote.single(LAUNCHER) + " sh " + ShellQuote.single(RootOnly.PRELUDE + script);
	}
}
