package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replication that can lose acknowledged writes needs a statement. */
class LostWritesTest {
	private static final String LOST = "The last writes to";
	private static final String STREAMING = Designs.read("examples/postgresql-streaming.cluster");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			2 | ocf:heartbeat:pgsqlms             |                           |         | writes-lost
			2 | ocf:heartbeat:pgsqlms             | setup may-lose-writes=no  |         | writes-lost
			2 | ocf:heartbeat:pgsqlms             | setup may-lose-writes=yes |         |
			3 | ocf:heartbeat:pgsqlms             |                           |         | writes-lost
			3 | ocf:heartbeat:pgsqlms             | setup may-lose-writes=no  |         |
			3 | ocf:heartbeat:pgsqlms             | setup may-lose-writes=no  meta clone-max=2 | | writes-lost
			1 | ocf:heartbeat:pgsqlms             |                           |         |
			2 | ocf:heartbeat:pgsqlms { params start_opts="-c synchronous_standby_names=*" } | | |
			2 | ocf:heartbeat:pgsqlms             |                           | imported | writes-may-be-lost
			2 | ocf:heartbeat:pgsqlms             | setup may-lose-writes=no  | imported |
			2 | pgsql { params rep_mode=async }   |                           |         | writes-lost
			2 | pgsql { params rep_mode=async }   |                           | imported | writes-lost
			2 | pgsql { params rep_mode=sync }    |                           |         |
			3 | redis                             | setup may-lose-writes=no  |         | writes-lost
			2 | redis { setup may-lose-writes=yes } |                         |         |
			2 | ocf:heartbeat:mariadb             |                           |         | writes-lost
			2 | mysql                             |                           |         | writes-lost
			2 | mysql                             |                           | imported | writes-may-be-lost
			3 | galera                            |                           |         |
			""")
	void onlyAStatementOrSynchronousCommitsEndIt(int nodes, String primitive, String clone, String imported,
			String code) {
		StringBuilder body = new StringBuilder("stack debian12\n" + (imported == null ? "" : "manages resources\n"));
		for (int id = 1; id <= nodes; id++) {
			body.append("node n" + id + " id " + id + "\n");
		}
		body.append("promotable c { " + (clone == null ? "" : clone) + "\nprimitive db " + primitive + " }\n");
		assertTrue(Designs.LANGUAGE.parse(Designs.cluster(body.toString())).isWhole());
		assertEquals(code == null ? List.of() : List.of(code), codes(body.toString()));
	}

	private static List<String> codes(String body) {
		return Designs.codes(Designs.cluster(body)).stream().filter(code -> code.startsWith("writes-")).toList();
	}

	@Test
	void aServiceStatesItAsAParameter() {
		String body = "stack el9\nnode a id 1\nnode b id 2\n"
				+ "service db per node { %s start pgsql pg { rep-mode async } }";
		assertEquals(List.of("writes-lost"), codes(body.formatted("")));
		assertEquals(List.of(), codes(body.formatted("may-lose-writes yes")));
	}

	@Test
	void aCloneInConfigureIsNoWayAround() {
		assertEquals(List.of("writes-lost"), codes("stack el9\nnode a id 1\nnode b id 2\nconfigure cib {\n"
				+ "clone c { meta { promotable true }  primitive db { agent ocf:heartbeat:redis } } }"));
	}

	private static String withThirdNode(String mayLose) {
		return STREAMING.replace("may-lose-writes=yes", "may-lose-writes=" + mayLose).replace("    promotable ",
				"node node3 id 3 { bmc 10.20.0.113  nic eno1  nic eno2  method bmc { call bmc } }\npromotable ");
	}

	private static long nodesThatLoseWrites(String text) {
		EffectiveCluster cluster = Designs.effective(text);
		return cluster.nodes().stream().map(node -> Parts.of(cluster).named(node.name().value()).orElseThrow())
				.filter(node -> WhatIf.of(cluster).failure(List.of(node)).summary().contains(LOST)).count();
	}

	@Test
	void onlyTheLossOfAnAsynchronousPrimaryIsPredictedToLoseWrites() {
		assertEquals(1, nodesThatLoseWrites(STREAMING));
		assertEquals(1, nodesThatLoseWrites(Designs.read("examples/redis.cluster")));
		assertEquals(1, nodesThatLoseWrites(withThirdNode("yes")));
		assertEquals(0, nodesThatLoseWrites(withThirdNode("no")));
	}

	@Test
	void aDesignThatStatesNothingStaysAsynchronous() {
		String stored = withThirdNode("yes").replace(" may-lose-writes=yes", "");
		String script = new PafSteps().generate(Designs.effective(stored)).getFirst().content().text();
		assertFalse(script.contains("synchronous_standby_names"));
	}
}
