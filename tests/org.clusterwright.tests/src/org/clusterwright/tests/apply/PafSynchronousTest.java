package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Synchronous commits under PAF, with three real PostgreSQL servers. The test promotes in the agent's place. */
@StartsPrograms
class PafSynchronousTest {
	private static final String ONE = "node1";
	private static final String TWO = "node2";
	private static final String THREE = "node3";
	private static final String ADDRESS = "192.168.10.60";
	/** A commit that waits is ended from outside, since PostgreSQL's own timeouts do not end it. */
	private static final String INSERT = "pg timeout %d psql -Xqc 'INSERT INTO t VALUES (1)'";

	@TempDir
	static Path databases;

	@AutoClose
	private PafNodes nodes;

	private boolean commits(String node, int seconds) {
		return nodes.query(node, INSERT.formatted(seconds)).isOk();
	}

	private void awaitStandbys(String primary, int count) {
		Wait.until("the standbys stream", () -> nodes.output(primary,
				"sql \"SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'\"").equals("" + count));
	}

	@Test
	void aRunningDatabaseBecomesSynchronousAndItsSuccessorTakesWrites() throws IOException {
		nodes = new PafNodes(databases, 3);
		nodes.apply(nodes.plan());
		nodes.run(ONE, "ip address add " + ADDRESS + "/24 dev eth1; ctl start; sql 'CREATE TABLE t (n int)'");
		nodes.install("192.168.10.0/24", "no");
		assertFalse(nodes.isUpToDate(ONE));
		assertHas(nodes.query(ONE, "paf update").output(), "need 1 of the standbys, and 0 stream");
		assertTrue(commits(ONE, 60), "the refusal has changed nothing");

		for (String standby : new String[] { TWO, THREE }) {
			nodes.run(standby, "ip route delete " + ADDRESS + "; paf update; ctl start");
			assertTrue(nodes.isUpToDate(standby));
		}
		awaitStandbys(ONE, 2);
		nodes.run(ONE, "paf update");
		assertTrue(nodes.isUpToDate(ONE));
		Wait.until("the standbys count", () -> nodes.output(ONE,
				"sql \"SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'\"").equals("2"));
		nodes.run(THREE, "ctl stop");
		assertTrue(commits(ONE, 60), "one standby is enough");

		nodes.run(ONE, "ctl stop -m immediate; ip address delete " + ADDRESS + "/24 dev eth1");
		nodes.run(TWO, "ctl promote; ip address add " + ADDRESS + "/24 dev eth2");
		assertEquals("2", nodes.output(TWO, "sql 'SELECT count(*) FROM t'"));
		assertFalse(commits(TWO, 1), "no write is acknowledged that only one node has");
		nodes.run(THREE, "ip neighbor flush all; ctl start");
		assertTrue(commits(TWO, 60), "the other standby follows the new primary");
		ownSettingsAreNotTakenForSynchronous();
	}

	private void ownSettingsAreNotTakenForSynchronous() throws IOException {
		nodes.run(TWO, "sql 'ALTER SYSTEM SET synchronous_commit = local'");
		assertFalse(nodes.isUpToDate(TWO));
		assertHas(nodes.query(TWO, "paf update").output(), "synchronous_commit is not on");
		nodes.run(TWO, "sql \"ALTER SYSTEM RESET ALL; ALTER SYSTEM SET synchronous_standby_names = ''\"");
		assertFalse(nodes.isUpToDate(TWO));
		assertHas(nodes.query(TWO, "paf update").output(), "own settings decide synchronous_standby_names");
		nodes.run(TWO, "sql 'ALTER SYSTEM RESET ALL'");

		nodes.install("192.168.10.0/24", "yes");
		assertFalse(nodes.isUpToDate(TWO));
		nodes.run(THREE, "ctl stop");
		nodes.run(TWO, "paf update");
		assertTrue(nodes.isUpToDate(TWO));
		assertTrue(commits(TWO, 60), "it is asynchronous again");
	}

	@Test
	void aNewDatabaseIsSynchronousOnAllNodes() throws IOException {
		nodes = new PafNodes(databases, 3);
		nodes.install("192.168.10.0/24", "no");
		assertTrue(nodes.isUpToDate(ONE), "a new node has nothing to update");
		nodes.apply(nodes.plan());
		for (String node : new String[] { ONE, TWO, THREE }) {
			assertHas(nodes.output(node, "pg postgres -C synchronous_standby_names -D $etc"), "ANY 1 (\"node1");
			assertTrue(nodes.isUpToDate(node));
		}
	}
}
