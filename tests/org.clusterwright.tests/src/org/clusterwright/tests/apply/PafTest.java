package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases are put under PAF, with real PostgreSQL. The tests start and promote them in the agent's place. */
@StartsPrograms
class PafTest {
	private static final String ONE = "node1";
	private static final String TWO = "node2";
	private static final String USERS = "sql \"CREATE USER app PASSWORD 'pw'; ALTER USER postgres PASSWORD 'pw'\"";
	private static final String NO_RULE = "no pg_hba.conf entry";
	private static final String ADMITTED = "admitted";

	@TempDir
	static Path databases;

	@AutoClose
	private PafNodes nodes;

	@BeforeEach
	void start() throws IOException {
		nodes = new PafNodes(databases, 2);
	}

	private void assertPlanRefuses(String... words) throws IOException {
		assertRefused(nodes.plan(), words);
	}

	private static void assertRefused(ChangePlan plan, String... words) {
		assertHas(String.join("\n", plan.obstacles()), words);
		assertEquals(List.of(), plan.steps());
	}

	private void assertScriptRefuses(String node, String mode, String words) {
		NodeShell.Result result = nodes.query(node, "paf " + mode);
		assertFalse(result.isOk(), result.output());
		assertHas(result.output(), words);
	}

	/** From the other node. */
	private String login(String server, String user) {
		return nodes.query(server.equals(ONE) ? TWO : ONE, "PGPASSWORD=pw psql -h " + server + ".example.com -U " + user
				+ " postgres -Atc \"SELECT '" + ADMITTED + "'\"").output();
	}

	private void streamFromSecondNode() {
		nodes.run(TWO, "ip address replace 192.168.10.60/24 dev eth2");
		nodes.run(ONE, "ip route delete 192.168.10.60; ctl start");
	}

	private void awaitRows(String node, String count) {
		Wait.until("the rows arrive", () -> nodes.query(node, "sql 'SELECT count(*) FROM t'").output().strip()
				.equals(count));
	}

	@Test
	void aDatabaseOnTheSecondNodeKeepsItsRowsAndRulesThroughAFailover() throws IOException {
		ChangePlan whileBlank = nodes.plan();
		nodes.run(TWO, """
				echo 'host postgres app 192.168.10.0/24 scram-sha-256' >> $etc/pg_hba.conf
				printf '%s\\n' max_connections=200 work_mem=7MB > $etc/conf.d/own.conf
				pg mkdir space; mv $data/pg_wal wal; pg ln -s /srv/wal $data/pg_wal; ctl start
				sql "CREATE TABLESPACE s LOCATION '/srv/space'; CREATE TABLE t TABLESPACE s AS SELECT 1"
				""" + USERS);
		assertPlanRefuses("runs outside the cluster on node2");
		nodes.run(TWO, "ctl stop");
		assertHas(assertThrows(Refusal.class, () -> nodes.apply(whileBlank)).getMessage(), "node2 has a primary with");
		assertScriptRefuses(TWO, "standby", "has tables of its own");
		assertPlanRefuses("/srv/space. Make that an empty directory on node1");
		nodes.run(ONE, "pg mkdir space wal; ln -s /bin/false /run/bin/ls");
		assertPlanRefuses("/srv/space. Make that an empty directory on node1");
		nodes.run(ONE, "rm /run/bin/ls");
		ChangePlan plan = nodes.plan();
		assertEquals(List.of(List.of(TWO), List.of(ONE), List.of(TWO)),
				plan.steps().stream().map(Step::nodes).toList());
		nodes.apply(plan);

		nodes.run(TWO, "ctl start; sql 'INSERT INTO t VALUES (2)'");
		assertHas(login(TWO, "postgres"), NO_RULE);
		streamFromSecondNode();
		awaitRows(ONE, "2");
		nodes.run(TWO, "ctl stop -m immediate; ip address delete 192.168.10.60/24 dev eth2");
		assertScriptRefuses(TWO, "rebuild", "node1.example.com is a standby");
		nodes.run(ONE, "ctl promote; sql 'INSERT INTO t VALUES (3)'; ip route add unreachable 192.168.10.60");
		assertEquals("3\n200\n7MB\n/srv/wal", nodes.output(ONE,
				"sql 'SELECT count(*) FROM t; SHOW max_connections; SHOW work_mem'; readlink $data/pg_wal"));
		assertHas(login(ONE, "postgres"), NO_RULE);
		assertHas(login(ONE, "app"), ADMITTED);
		theFailedPrimaryComesBack();
	}

	private void theFailedPrimaryComesBack() throws IOException {
		nodes.run(ONE, "ctl stop; echo max_connections=250 >> $etc/postgresql.conf");
		assertPlanRefuses("whose data you do not want");
		nodes.run(TWO, "ctl start");
		assertScriptRefuses(ONE, "rebuild", "this node has newer data");
		nodes.run(ONE, "ctl start");
		assertScriptRefuses(TWO, "rebuild", "PostgreSQL runs on this node");
		nodes.run(TWO, "ctl stop; paf rebuild; ctl start");
		assertEquals("3\n250\n/srv/wal\n/srv/space", nodes.output(TWO,
				"sql 'SELECT count(*) FROM t; SHOW max_connections'; readlink $data/pg_wal $data/pg_tblspc/*"));
		assertEquals("2", nodes.output(TWO, "ctl stop; ctl start -o \"-c data_directory=$(echo $data.2*)\"\n"
				+ "sql 'SELECT count(*) FROM t'"), "the data that was moved aside still starts");
	}

	@Test
	void aNewDatabaseAdmitsItsClientsAndOneOfAnEarlierReleaseKeepsItsRules() throws IOException {
		nodes.run(TWO, "paf primary");
		assertScriptRefuses(ONE, "primary", "is the primary already");
		assertEquals(List.of(TWO), nodes.plan().steps().getFirst().nodes(), "an interrupted run keeps its source");
		nodes.run(TWO, "paf stop; ctl start; " + USERS);
		assertHas(login(TWO, "app"), ADMITTED);
		assertTrue(nodes.isUpToDate(TWO));
		nodes.install("192.168.10.64/26");
		assertFalse(nodes.isUpToDate(TWO));
		nodes.run(TWO, "paf update");
		assertTrue(nodes.isUpToDate(TWO));
		Wait.until("the rules are read", () -> login(TWO, "app").contains(NO_RULE));

		// As 1.4.0 has left it.
		String rules = nodes.output(TWO, """
				sed -i 's/.*from the design/host all all all scram-sha-256/' $etc/pg_hba.conf
				sed -i '/^#/d' $etc/paf.conf; rm -r $data/paf-shared; cat $etc/pg_hba.conf""");
		assertTrue(nodes.isUpToDate(TWO));
		assertEquals(rules, nodes.output(TWO, "paf update > /dev/null; cat $etc/pg_hba.conf"));

		List.of(ONE, TWO).forEach(node -> nodes.run(node, "echo second > /etc/corosync/authkey"));
		assertScriptRefuses(ONE, "standby", "password authentication failed");
		nodes.apply(nodes.plan(ONE));
		assertFalse(nodes.log().contains(nodes.output(TWO, "paf show-password")));
		nodes.run(TWO, "sql 'CREATE TABLE t AS SELECT 1'");
		streamFromSecondNode();
		awaitRows(ONE, "1");
		assertHas(login(ONE, "app"), ADMITTED);
		nodes.run(TWO, "ctl stop; echo max_connections=200 >> $etc/postgresql.conf");
		assertRefused(nodes.plan(ONE), "exactly one member runs as its primary");
		assertHas(nodes.plan("node3").notes().toString(), "max_connections=100 on node1");
		nodes.run(ONE, "ctl promote; ctl stop; pg touch $data/standby.signal");
		assertPlanRefuses("The standby has data that node2 lacks");
	}

	@Test
	void whatCannotBeCopiedIsRefused() throws IOException {
		nodes.run(TWO, "ctl start; sql 'CREATE TABLE t AS SELECT 1'; ctl stop");
		ClusterState state = nodes.survey();
		assertRefused(nodes.plan(state.leavingOut(Set.of(TWO))), "without node2");
		assertRefused(nodes.plan(new ClusterState(List.of(state.nodes().getFirst(), new SurveyedNode(TWO, Map.of())),
				Map.of())), "failed on node2");
		nodes.run(TWO, "mv $data/base base; ln -s base $data/base");
		assertPlanRefuses("on node2", "cannot be read");
		nodes.run(TWO, "rm $data/base; mv base $data/base");
		nodes.run(ONE, "echo draft | pg tee $etc/pg_hba.conf.new; paf primary; grep -x draft $etc/pg_hba.conf.new");
		assertScriptRefuses(TWO, "rebuild", "another database, which is empty");

		nodes.run(ONE, "paf stop; mount --bind $data $data");
		nodes.run(TWO, "printf '%s\\n' wal_level=minimal max_wal_senders=0 hot_standby=off \"hba_file='/srv/hba'\" "
				+ "\"listen_addresses = 'localhost'\" > $data/postgresql.auto.conf; ln -s $data/s $data/pg_tblspc/1");
		assertPlanRefuses("wal_level", "max_wal_senders", "hot_standby", "/srv/hba", "sets listen_addresses",
				"inside the data directory", "cannot be moved aside");
		assertScriptRefuses(TWO, "primary", "wal_level");
		nodes.run(TWO, ": > $data/postgresql.auto.conf; rm $data/pg_tblspc/1; mv $data /srv/data\n"
				+ "echo \"data_directory = '/srv/data'\" > $etc/conf.d/own.conf");
		nodes.run(ONE, "umount $data; echo 11 > $data/PG_VERSION");
		assertPlanRefuses("is in /srv/data", "needs PostgreSQL 11");
		assertScriptRefuses(TWO, "primary", "is in /srv/data");

		nodes.run(TWO, "mv /srv/data $data; touch only-here; echo \"include '/srv/only-here'\" > $etc/conf.d/own.conf\n"
				+ "paf primary");
		nodes.run(ONE, "rm -r $data; pg pg_basebackup -R -c fast -h node2.example.com -U paf_replication -D $data\n"
				+ "sed -i s/paf_replication/other/ $data/postgresql.auto.conf");
		assertPlanRefuses("not set up for PAF");
		assertScriptRefuses(ONE, "standby", "a standby of another server");
		nodes.run(ONE, "sed -i 's/user=other/& application_name=node1/' $data/postgresql.auto.conf");
		assertHas(nodes.output(ONE, "paf standby"), "set up by hand");
		nodes.run(ONE, "rm -r $data");
		assertScriptRefuses(ONE, "standby", "/srv/only-here");
		nodes.run(ONE, "echo shared_preload_libraries=missing > only-here");
		assertScriptRefuses(ONE, "standby", "does not start on this node");
		nodes.run(ONE, "printf '%s\\n' logging_collector=on \"hba_file='/srv/no-rules'\" > only-here\n"
				+ "echo paf_replication > no-rules");
		assertScriptRefuses(ONE, "standby", "could not load");
		nodes.run(ONE, ": > only-here; paf standby; ctl start");
		assertEquals(nodes.output(TWO, "cat $etc/pg_hba.conf"), nodes.output(ONE, "cat $etc/pg_hba.conf"));
	}
}
