package org.clusterwright.tests.fixes;

import java.util.List;

import org.clusterwright.tests.Designs;

/** The fixes that say who may reach a port. */
final class ClientFixCases {
	private static final String POSTGRESQL = Designs.read("examples/postgresql.cluster");
	private static final String BLOCK = "protocol tcp  portno 9  action block";

	private ClientFixCases() {
	}

	private static String with(String statements) {
		return POSTGRESQL.replace("    silence {", statements + "\n    silence {");
	}

	static List<FixCase> all() {
		String open = POSTGRESQL.replace("clients 192.168.10.0/24", "");
		return List.of(
				new FixCase("clients-missing", open, "clients 192.168.10.0/24"),
				new FixCase("clients-missing", with("primitive cache systemd:memcached"),
						"setup clients=192.168.10.0/24"),
				new FixCase("clients-missing/everybody", open, "clients 0.0.0.0/0"),
				new FixCase("clients-not-limited", with("service s { clients 192.168.10.7  start podman c { image i "
						+ "run-opts \"-p 8080:80 -e A=b --publish=53:53/udp\" } }"), "\"--network host -e A=b\""),
				new FixCase("clients-not-limited", with("primitive c podman { setup clients=192.168.10.7  "
						+ "params image=i run_opts=\"-p 81:81\" }"), "tcp-ports=81"),
				new FixCase("clients-not-limited", with("service s { clients 192.168.10.7  tcp-ports 80  "
						+ "start podman c { image i  run-opts \"--publish-all -tP -e A=b\" } }"),
						"\"--network host -t -e A=b\""),
				new FixCase("clients-not-limited/listed", with("firewall { allow-tcp 5430-5433 }"),
						"allow-tcp 5430-5431, 5433"),
				new FixCase("clients-not-limited/other", with("service s { tcp-ports 5432  start Dummy d }"),
						"clients 192.168.10.0/24"),
				new FixCase("ssh-closed", Designs.read("examples/guests.cluster").replace("    silence {",
						"    firewall { ssh-clients 192.168.10.0/24 }\n    silence {"), "192.168.10.0/24, 10.20.0.11"),
				new FixCase("port-stays-blocked", with("service s { start portblock b { " + BLOCK
						+ "  start ip 192.168.10.9 } }"), "start ip 192.168.10.9"),
				new FixCase("portblock-broken", with("group g { primitive b portblock { params "
						+ BLOCK.replaceAll("(\\w) (\\w)", "$1=$2") + " }  primitive d Dummy }\n    order b then db"),
						"primitive d Dummy"));
	}
}
