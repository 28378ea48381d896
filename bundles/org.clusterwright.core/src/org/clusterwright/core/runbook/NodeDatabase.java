package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveService;

/**
 * A PostgreSQL database of which each node has its own copy, and how the runbook sets it up.
 *
 * @param mountPoint      of the file system that holds it, if one is mounted at boot
 * @param replicationUser the account whose password the reader puts into {@code ~postgres/.pgpass} and types in
 * @param needsEdits      whether the reader has to edit the server's configuration besides
 */
public record NodeDatabase(Optional<String> mountPoint, List<RunbookStep> steps, Optional<String> replicationUser,
		boolean needsEdits) {
	public NodeDatabase {
		steps = List.copyOf(steps);
	}

	/** Those that a service starts. */
	public static List<NodeDatabase> of(RunbookCluster site, EffectiveService service) {
		return PostgresData.databases(site, service);
	}
}
