package org.clusterwright.tests.fixes;

import java.util.List;

import org.clusterwright.tests.Designs;

/** The cases of the fixes for halves of things. */
final class UnfinishedFixCases {
	private static final String POSTGRESQL = Designs.read("examples/postgresql.cluster");

	private UnfinishedFixCases() {
	}

	static List<FixCase> all() {
		String disk = POSTGRESQL.replace("rest }\n",
				"rest }\n    disk sdc size 1TB label gpt { stable-name more  partition 1 rest }\n");
		String replica = disk.replace("port 7789 }\n",
				"port 7789 }\n        resource wal on sdc1 { minor 1  port 7790 }\n");
		String rule = POSTGRESQL.replace("    silence {",
				"    location drbd-db-clone rule \"not_defined master-old\" role=Promoted score=-INFINITY\n"
						+ "    silence {");
		String streaming = Designs.read("examples/postgresql-streaming.cluster").replace(" may-lose-writes=yes", "");
		return List.of(
				new FixCase("writes-lost", streaming, "may-lose-writes=yes"),
				new FixCase("writes-may-be-lost", streaming.replace("domain ", "manages resources\n    domain "),
						"may-lose-writes=yes"),
				new FixCase("guest-without-service", Designs.tutorial().replaceFirst("    vm vm4 .*\n", ""),
						"vm vm4 in primary_n02"),
				new FixCase("service-port-closed", POSTGRESQL.replace("monitor-link yes", "start agent cache")
						.replace("    silence {", "    define agent cache { type ocf:heartbeat:redis }\n    silence {"),
						"tcp-ports 6379"),
				new FixCase("disk-unused", disk, "data  partition 1 rest }\n\n"),
				new FixCase("drbd-unused", replica, "port 7789 }\n    }"),
				new FixCase("drbd-promoted-apart", replica.replace("        clients ",
						"        promote-together no\n        start drbd wal\n        clients "),
						"promote-together yes"),
				new FixCase("attribute-never-set/rule", rule, "not_defined master-drbd-db"),
				new FixCase("attribute-never-set/remove", rule, "}\n\n    silence {"));
	}
}
