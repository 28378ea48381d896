package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.ValueType;

/** What PostgreSQL needs before the {@code clients} of its service can connect: it listens only on localhost, and trusts no other host. */
public record PostgresAccess(EffectiveService service, Optional<EffectiveResource> agent) {
	public static final String LISTEN = "listen_addresses = '*'";

	/** Absent unless the service runs PostgreSQL and has clients. */
	public static Optional<PostgresAccess> of(EffectiveCluster cluster, EffectiveService service) {
		return service.clients().isEmpty() ? Optional.empty() : ofServer(cluster, service);
	}

	/** The same, with or without clients. */
	public static Optional<PostgresAccess> ofServer(EffectiveCluster cluster, EffectiveService service) {
		if (service.isVm() || cluster.services().agents(service).stream().anyMatch(a -> a.type().equals("pgsqlms"))
				|| cluster.servicePrograms().of(service).stream().noneMatch(u -> u.program().script().equals("postgresql"))) {
			return Optional.empty();
		}
		return Optional.of(new PostgresAccess(service, service.all().stream().map(cluster.services()::definition).filter(r -> r.type().equals("pgsql")).findFirst()));
	}

	/** The directory of its configuration, if that is Debian's under /etc rather than the data directory. */
	public Optional<String> directory() {
		return agent.flatMap(PostgresAccess::directory);
	}

	/** Whether its pg_hba.conf is a generated file. */
	public boolean isGenerated() {
		return directory().isPresent() && !service.clients().isEmpty();
	}

	/** As {@link #directory()}, for any pgsql resource. */
	public static Optional<String> directory(EffectiveResource agent) {
		return agent.parameter("config-file").map(p -> p.value().value()).filter(f -> f.matches("/etc/postgresql/[0-9]+/\\w+/postgresql\\.conf")).map(f -> f.substring(0, f.lastIndexOf('/')));
	}

	/** The lines for pg_hba.conf. */
	public List<Effective<String>> rules() {
		List<Effective<String>> rules = new ArrayList<>();
		service.clients().forEach(client -> rules.add(client.map(c -> "host all all " + ValueType.Subnet.read(c) + " scram-sha-256")));
		replicationUser().ifPresent(user -> rules.add(Effective.derived("host replication " + user
				+ " samenet scram-sha-256", agent.orElseThrow().design(), "the standbys stream from the primary")));
		return rules;
	}

	/** The role that the standbys log in as, if there are any. */
	public Optional<String> replicationUser() {
		return value("rep-mode").filter(mode -> mode.matches("a?sync"))
				.map(_ -> value("repuser").orElse("postgres").replaceAll("[^\\w.-]", "_"));
	}

	private Optional<String> value(String key) {
		return agent.flatMap(a -> a.parameter(key)).map(p -> p.value().value());
	}
}
