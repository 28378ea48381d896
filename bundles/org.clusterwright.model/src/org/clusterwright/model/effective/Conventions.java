package org.clusterwright.model.effective;

import java.util.List;
import java.util.Map;

import org.clusterwright.model.findings.Code;

/**
 * How things are usually done on a stack: what new designs start with. {@code storageScripts} are those that a service on each node must start for clustered
 * volumes, in order; none where the cluster manager starts storage by itself. {@code passwordNotes} are the notes that any fence password gets, each with the
 * reason for silencing it.
 */
public record Conventions(String fileSystem, Server postgresql, Server mariadb, Server apache, List<String> storageScripts, Map<Code, String> passwordNotes) {
	/** The resource that starts a server, and the directory that its package keeps the data under. */
	public record Server(String type, String name, String directory, Map<String, String> parameters) {
		public Server(String type, String name, String directory) {
			this(type, name, directory, Map.of());
		}
	}
}
