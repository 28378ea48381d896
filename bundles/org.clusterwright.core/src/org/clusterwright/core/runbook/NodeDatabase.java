package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.setup.StreamingScript;
import org.clusterwright.model.effective.EffectiveService;

/**
 * A PostgreSQL database of which each node has its own copy, and how the runbook sets it up.
 *
 * @param mountPoint      of the file system that holds it, if one is mounted at boot
 * @param creation        the first of the steps, which make the database on one node or on all
 * @param streaming       absent unless the others get a copy
 * @param needsEdits      whether the reader has to edit the server's configuration besides
 */
public record NodeDatabase(Optional<String> mountPoint, List<RunbookStep> steps, List<RunbookStep> creation,
		Optional<StreamingScript> streaming, boolean needsEdits) {
	public NodeDatabase {
		steps = List.copyOf(steps);
	}

	/** The account whose password the reader puts into {@code ~postgres/.pgpass} and types in. */
	public Optional<String> replicationUser() {
		return streaming.map(StreamingScript::user);
	}

	/** Those that a service starts. */
	public static List<NodeDatabase> of(RunbookCluster site, EffectiveService service) {
		return PostgresData.databases(site, service);
	}
}
