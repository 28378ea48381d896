package org.clusterwright.formats.imports;

import java.util.Optional;

/** Something to fetch from a running node. Both parts are constants: they reach the node's shell unquoted. */
public record Probe(String path, Optional<String> command) {
	/** The files that match a shell glob. */
	public static Probe files(String glob) {
		return new Probe(glob, Optional.empty());
	}

	/** The output of a read-only command, treated as a file at {@code path}. */
	public static Probe command(String path, String command) {
		return new Probe(path, Optional.of(command));
	}
}
