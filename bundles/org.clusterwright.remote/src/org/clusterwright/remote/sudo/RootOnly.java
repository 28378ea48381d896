package org.clusterwright.remote.sudo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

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
		try (InputStream in = RootOnly.class.getResourceAsStream("root-only.sh")) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
					.filter(line -> !line.matches(" *# (?!shellcheck disable).*"))
					.collect(Collectors.joining("\n", "", "\n"));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}
