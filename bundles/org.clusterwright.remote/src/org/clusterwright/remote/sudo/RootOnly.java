package org.clusterwright.remote.sudo;

import java.util.stream.Collectors;

import org.clusterwright.model.text.DataLines;

/** Keeps a script that only reads from running a program that another account of the node can change. */
public final class RootOnly {
	/** Defines the shell functions {@code root_only}, {@code root_program} and {@code root_path}. */
	public static final String FUNCTIONS = functions();
	/** Those, and a command that takes the directories of other accounts out of root's PATH. */
	static final String PRELUDE = FUNCTIONS + "PATH=$(root_path)\n";

	private RootOnly() {
	}

	/** Without comments, since they are sent with every command. */
	private static String functions() {
		return DataLines.text(RootOnly.class, "root-only.sh").lines()
				.filter(line -> !line.matches(" *# (?!shellcheck disable).*"))
				.collect(Collectors.joining("\n", "", "\n"));
	}
}
