package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.PostgresAccess;

/**
 * Where a first build puts the access rules of a PostgreSQL database that is not under PAF.
 *
 * @param data  its data directory
 * @param nodes the names of those that may run it
 */
public record DatabaseRules(RunbookCluster site, PostgresAccess access, String data, List<String> nodes) {
	/** One for each data directory. The instances of a service that runs on every node share theirs. */
	public static List<DatabaseRules> all(RunbookCluster site) {
		Map<String, DatabaseRules> found = new LinkedHashMap<>();
		for (EffectiveService service : site.cluster().services().all()) {
			PostgresAccess.ofServer(site.cluster(), service).ifPresent(access -> found
					.computeIfAbsent(data(site, access),
							data -> new DatabaseRules(site, access, data, new ArrayList<>()))
					.nodes.addAll(RunbookCluster.nodeNames(service.nodes())));
		}
		return List.copyOf(found.values());
	}

	private static String data(RunbookCluster site, PostgresAccess access) {
		return access.agent().flatMap(agent -> agent.parameter("pgdata")).map(pgdata -> pgdata.value().value())
				.orElseGet(() -> DatabasePrograms.of(site, access.service()).postgresData())
				.replaceFirst("(?<=.)/+$", "");
	}

	/** The lines for pg_hba.conf. */
	public List<String> lines() {
		return access.rules().stream().map(Effective::value).distinct().toList();
	}

	/** The mount point of the file system that fails over with the database. */
	public Optional<String> mountPoint() {
		return ServiceData.disks(site, access.service()).stream().map(ServiceDisk::mountPoint)
				.filter(point -> (data + "/").startsWith(point + "/")).reduce((_, inner) -> inner);
	}

	/** Whether a first build gives each node a database of its own. */
	public boolean isOnEachNode() {
		return !NodeDatabase.of(site, access.service()).isEmpty();
	}
}
