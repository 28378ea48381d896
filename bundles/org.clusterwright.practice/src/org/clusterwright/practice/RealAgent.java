package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.ServiceDisk;

/**
 * A resource agent that can run for real on the nodes, with what it starts.
 *
 * @param agent     as pcs writes it
 * @param server    absent for a systemd unit that the design brings along
 * @param disks     the file systems of its services
 * @param databases those of its databases that are not on one of these
 * @param resources those that have this agent
 */
record RealAgent(String agent, Optional<Server> server, List<ServiceDisk> disks, List<NodeDatabase> databases,
		List<Primitive> resources) {
	private static final List<String> PATHS = List.of("pgctl", "psql", "config", "binary", "configfile", "httpd", "bin",
			"client_bin");

	/** The programs, configuration files and data that its resources name, and that nothing here prepares. */
	List<String> paths() {
		List<String> names = new ArrayList<>(PATHS);
		if (agent.equals(Server.GALERA)) {
			names.add("datadir");
		}
		return resources.stream().flatMap(r -> names.stream().flatMap(name -> r.parameter(name).stream()))
				.filter(path -> path.startsWith("/")).toList();
	}

	/** Its resources' main configuration files; {@code usual} is that of one that names none. */
	List<String> configurations(String usual) {
		return resources.stream().map(r -> r.parameter("config", "configfile").orElse(usual)).distinct().toList();
	}

	/** Whether it copies its data to the other nodes by itself. */
	boolean replicates() {
		return replicator().isPresent();
	}

	/** The name of the program that does so. */
	Optional<String> replicator() {
		if (agent.equals(Server.GALERA)) {
			return Optional.of("Galera");
		}
		if (agent.equals(Server.REDIS_AGENT) && disks.isEmpty()) {
			return Optional.of("Redis");
		}
		return streams() ? Optional.of("PostgreSQL") : Optional.empty();
	}

	/** Whether it is PostgreSQL with streaming replication. */
	boolean streams() {
		return databases.stream().anyMatch(database -> database.replicationUser().isPresent());
	}
}
