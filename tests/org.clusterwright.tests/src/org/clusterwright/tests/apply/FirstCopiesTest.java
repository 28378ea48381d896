package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.storage.FirstCopies;
import org.clusterwright.formats.setup.StreamingScript;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apply makes the standbys of the agent pgsql, with real PostgreSQL. */
@StartsPrograms
class FirstCopiesTest {
	private static final String TABLE = "ctl start; sql 'CREATE TABLE t AS SELECT 42'; ctl stop";
	private static final String FILES = "find $data* ~postgres/.pgpass $etc -type f | sort | xargs cksum | cksum";

	@TempDir
	static Path kept;

	private static FirstCopies copies(PafNodes nodes, String user) {
		String version = nodes.output("node1", "echo $version");
		String instance = "/postgresql/" + version + "/main";
		return new FirstCopies(new StreamingScript(user, "postgres", "/usr/lib/postgresql/" + version + "/bin/pg_ctl",
				"/var/lib" + instance, "/etc" + instance + "/postgresql.conf", "5432", "/etc/corosync/authkey"),
				List.of("node1", "node2"), "node1.example.com");
	}

	@Test
	void theStandbyGetsTheDataAndCanBeStreamedFromInTurn() throws IOException {
		try (PafNodes nodes = new PafNodes(kept, 2)) {
			nodes.output("node1", TABLE);
			copies(nodes, "replicator").perform(nodes);
			assertEquals("stopped", nodes.output("node1", "ctl status > /dev/null || echo stopped"));
			String before = nodes.output("node2", FILES);
			copies(nodes, "replicator").perform(nodes);
			assertEquals(before, nodes.output("node2", FILES));

			assertEquals("42", nodes.output("node2", "test -d $data.old; ctl start; sql 'TABLE t'"));
			nodes.output("node1", "pg psql -w -h node2.example.com -U replicator "
					+ "-d 'dbname=replication replication=true' -c IDENTIFY_SYSTEM");
			assertFalse(nodes.log().contains(nodes.output("node1", "cut -d : -f 5 ~postgres/.pgpass")));
		}
	}

	@Test
	void aStandbyWithDataOfItsOwnIsRefused() throws IOException {
		try (PafNodes nodes = new PafNodes(kept, 2)) {
			nodes.output("node2", TABLE);
			String before = nodes.output("node2", FILES);
			Refusal refusal = assertThrows(Refusal.class, () -> copies(nodes, "replicator").perform(nodes));
			assertTrue(refusal.getMessage().contains("on node2 has data"), refusal.getMessage());
			assertEquals(before, nodes.output("node2", FILES));
		}
	}

	@Test
	void aCloneOfTheSameMachineIsNoCopy() throws IOException {
		try (PafNodes nodes = new PafNodes(kept, 2)) {
			nodes.output("node1", "tar -cf /run/clone.tar -C $data .");
			nodes.output("node2", "rm -r $data/*; tar -xf /run/clone.tar -C $data");
			nodes.output("node1", TABLE);
			copies(nodes, "replicator").perform(nodes);
			assertEquals("42", nodes.output("node2", "ctl start; sql 'TABLE t'"));
		}
	}

	@Test
	void aPasswordThatTheRoleHasIsKeptAndAskedFor() throws IOException {
		try (PafNodes nodes = new PafNodes(kept, 2)) {
			nodes.output("node1", "ctl start; sql \"ALTER ROLE postgres PASSWORD 'mine'\"; ctl stop");
			AssertionError failure = assertThrows(AssertionError.class, () -> copies(nodes, "postgres").perform(nodes));
			assertTrue(failure.getMessage().contains("has a password already"), failure.getMessage());
			nodes.output("node1", "echo '*:*:replication:postgres:mine' | pg tee ~postgres/.pgpass");
			copies(nodes, "postgres").perform(nodes);
			assertEquals("*:*:replication:postgres:mine", nodes.output("node2", "cat ~postgres/.pgpass"));
		}
	}
}
