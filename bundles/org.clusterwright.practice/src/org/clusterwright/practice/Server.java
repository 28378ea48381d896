package org.clusterwright.practice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The servers that can be added to the nodes' image. A design chooses among them, and can name no other package. */
enum Server {
	// The agent of Apache asks for the status page with curl.
	APACHE("apache2", List.of("apache2", "curl"), List.of("systemd:apache2", "ocf:heartbeat:apache")),
	HAPROXY("haproxy", List.of("haproxy"), List.of("systemd:haproxy")),
	MARIADB("mariadb", List.of("mariadb-server"), List.of("systemd:mariadb", "ocf:heartbeat:mysql", Server.GALERA)),
	NGINX("nginx", List.of("nginx", "curl", "openssl"), List.of("systemd:nginx", "ocf:heartbeat:nginx")),
	POSTGRESQL("postgresql", List.of("postgresql"), List.of("ocf:heartbeat:pgsql")),
	REDIS("redis-server", List.of("redis-server"), List.of("systemd:redis-server", Server.REDIS_AGENT)),
	/** No resource starts it; a design gets it by being fenced with it. */
	SBD("sbd", List.of("sbd"), List.of());

	static final String GALERA = "ocf:heartbeat:galera";
	static final String REDIS_AGENT = "ocf:heartbeat:redis";

	private final String unit;
	private final List<String> packages;
	private final List<String> agents;

	Server(String unit, List<String> packages, List<String> agents) {
		this.unit = unit;
		this.packages = packages;
		this.agents = agents;
	}

	/** The one that a resource agent starts. */
	static Optional<Server> startedBy(String agent) {
		return Stream.of(values()).filter(server -> server.agents.contains(agent)).findFirst();
	}

	/** Its systemd unit on Debian, without the suffix. */
	String unit() {
		return unit;
	}

	List<String> packages() {
		return packages;
	}
}
