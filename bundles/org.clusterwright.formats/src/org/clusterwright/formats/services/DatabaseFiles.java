package org.clusterwright.formats.services;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.agents.Listeners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.PostgresAccess;

/** Tells Debian's database servers who their clients are and where their data is. Their configuration is under /etc, so every node needs the same. */
public final class DatabaseFiles implements NativeFormat {
	private static final String MARIADB = Listeners.MARIADB_CLIENTS;
	private static final String LOCAL_RULES = """
			local all all peer
			host all all 127.0.0.1/32 scram-sha-256
			host all all ::1/128 scram-sha-256
			local replication all peer
			host replication all 127.0.0.1/32 scram-sha-256
			host replication all ::1/128 scram-sha-256
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		Map<String, PostgresAccess> instances = new LinkedHashMap<>();
		cluster.services().all().forEach(s -> PostgresAccess.of(cluster, s).ifPresent(access -> access.directory().ifPresent(d -> instances.putIfAbsent(d, access))));
		instances.forEach((directory, access) -> {
			files.add(file(directory + "/conf.d/clients.conf", new TracedWriter().line(reason(access.service().clients()), PostgresAccess.LISTEN)));
			TracedWriter out = new TracedWriter().put(new Origin.Default(cluster.design(), "Debian's own pg_hba.conf"), LOCAL_RULES);
			access.rules().forEach(rule -> out.line(rule.origin(), rule.value()));
			files.add(file(directory + "/pg_hba.conf", out));
		});
		movedData(cluster).forEach((directory, data) -> files.add(file(directory + "/conf.d/data-directory.conf",
				new TracedWriter().line(data.origin(), "data_directory = '" + data.value().replace("\\", "\\\\").replace("'", "''") + "'"))));
		cluster.servicePrograms().all().stream().filter(u -> u.program().script().equals("mariadb") && !u.clients().isEmpty()).findFirst()
				.ifPresent(u -> files.add(file(MARIADB, new TracedWriter().line(reason(u.clients()), "[mysqld]\nbind-address = *"))));
		return files;
	}

	/** By configuration directory. Debian's postgresql.conf names the default data directory, and that wins over the agent's. */
	private static Map<String, Effective<String>> movedData(EffectiveCluster cluster) {
		Map<String, Effective<String>> moved = new LinkedHashMap<>();
		cluster.services().defined().stream().filter(r -> r.type().equals("pgsql")).forEach(agent -> PostgresAccess.directory(agent).ifPresent(directory -> agent.parameter("pgdata")
				.map(Parameter::value).filter(data -> !data.value().equals(directory.replaceFirst("^/etc/", "/var/lib/"))).ifPresent(data -> moved.putIfAbsent(directory, data))));
		return moved;
	}

	private static Origin reason(List<Effective<String>> clients) {
		return Origin.derived(clients.getFirst().origin().element(), "the service has clients on other hosts", clients.getFirst().origin());
	}

	private static NativeFile file(String path, TracedWriter out) {
		return new NativeFile.Whole(new NativePath(path), 0644, NativeSyntax.PLAIN, out.finish(), Optional.empty());
	}
}
