package org.clusterwright.tests.status;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.apply.guard.ReplicaIsCurrent;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a database's copy is current: by real servers, and by what the agents record. */
@StartsPrograms
class ReplicaTest {
	private static final String CIB = """
			<cib validate-with="pacemaker-3.8" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
			<configuration><crm_config><cluster_property_set id="options">
			<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
			<nodes><node id="1" uname="a"><instance_attributes id="a">
			<nvpair id="score" name="master-db" value="1001"/></instance_attributes></node>
			<node id="2" uname="b"><instance_attributes id="b">
			<nvpair id="mark" name="%2$s" value="%3$s"/></instance_attributes></node></nodes>
			<resources><clone id="db-clone"><meta_attributes id="meta">
			<nvpair id="promotable" name="promotable" value="true"/></meta_attributes>
			<primitive id="db" class="ocf" provider="heartbeat" type="%1$s"><instance_attributes id="parameters">
			<nvpair id="config" name="config" value="redis.conf"/><nvpair id="rundir" name="rundir" value="."/>
			<nvpair id="socket" name="socket" value="./mysql.sock"/></instance_attributes></primitive></clone>
			</resources><constraints/></configuration><status/></cib>
			""";

	@TempDir
	Path directory;

	private CrmMon report(String agent, String attribute, String value) throws IOException {
		Tool.require("crm_simulate");
		Files.writeString(directory.resolve("first.xml"), CIB.formatted(agent, attribute, value));
		return CrmMon.read(Tool.run(directory, "sh", "-c", "CIB_shadow_dir=. crm_simulate -x first.xml -u a -u b -S "
				+ "-O cib.xml > log && CIB_file=cib.xml " + CrmMon.COMMAND + " | tee monitor.xml").assertOk().output())
				.orElseThrow();
	}

	@ParameterizedTest
	@CsvSource({ "redis, redis-server", "mysql, mariadbd" })
	void aLinkThatCountsAsUpProvesNothing(String agent, String server) throws IOException {
		Tool.require(server);
		assumeTrue(Tool.run(directory, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		CrmMon report = report(agent, "master-db", "1000");
		Files.writeString(directory.resolve("functions"), DatabaseReplica.FUNCTIONS);
		String answers = Tool.run(directory, Map.of("CIB_file", "../cib.xml"), "", "unshare", "--net", "--pid",
				"--kill-child", "sh", Tool.ownOracle("replica-cases.sh").toString(), agent,
				Tool.file(Designs.root().resolve(".build/oracles/usr/sbin/nft")).toString()).assertOk().output();
		String foreign = "it follows a server other than this cluster's primary";
		Map<String, String> expected = new TreeMap<>(Map.of("foreign", foreign,
				"alone", "its replication is not running", "by-name", "CURRENT", "by-another-address", "CURRENT",
				"primary-not-asked", "NOT_CHECKED", "primary-hung", "it cannot reach the primary",
				"lagging", "it lags behind the primary", "hung", "its server does not answer",
				"dead", "its server does not answer"));
		if (agent.equals("redis")) {
			expected.putAll(Map.of("indirect", foreign, "foreign-with-another-password", foreign,
					"alone", "it follows no primary", "login-refused", "NOT_CHECKED"));
		}
		Map<String, String> found = new TreeMap<>();
		for (String state : answers.substring(answers.indexOf("== ") + 3).split("\n== ")) {
			DatabaseReplica copy = DatabaseReplica.of(report, "db", "b", state);
			found.put(state.lines().findFirst().orElseThrow(), copy.isStale() ? copy.reason() : copy.state().name());
		}
		assertEquals(expected, found, answers);
	}

	@Test
	void aReplicaWhoseNodeDoesNotAnswerIsNotPromoted() throws IOException {
		report("redis", "master-db", "1000");
		String monitor = Files.readString(directory.resolve("monitor.xml"));
		SurveyedNode a = new SurveyedNode("a", Map.of("monitor", monitor));
		SurveyedNode b =
				new SurveyedNode("b", Map.of("monitor", monitor + "replica db@b unknown its login is refused\n"));
		ReplicaIsCurrent guard = new ReplicaIsCurrent("db", "b", false);
		assertHas(guard.violation(new ClusterState(List.of(a), Map.of("b", "no route"))).orElseThrow(),
				"its node does not answer");
		assertHas(guard.violation(new ClusterState(List.of(a, b), Map.of("c", "no route"))).orElseThrow(),
				"because its login is refused. If you have checked it yourself, use --skip replicas.");
	}

	@ParameterizedTest
	@CsvSource({ "db2, other, '', false", "db2, skipped, replicas, true", "db2, skipped, readiness, false",
			"galera, skipped, replicas, false", "db2, stand-ins, ocf:heartbeat:db2, true",
			"db2, stand-ins, ocf:heartbeat:redis, false", "Stateful, other, '', true", "sg_persist, other, '', true" })
	void anUncheckedReplicaWithDataNeedsTheUsersWord(String agent, String heading, String answer, boolean passes)
			throws IOException {
		report(agent, "master-db", "1000");
		Map<String, String> answers = Map.of("monitor", Files.readString(directory.resolve("monitor.xml")), heading,
				answer + "\n");
		ClusterState state = new ClusterState(List.of(new SurveyedNode("a", answers), new SurveyedNode("b", answers)),
				Map.of());
		assertEquals(passes, new ReplicaIsCurrent("db", "b", false).violation(state).isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "pgsql, db-data-status, STREAMING|SYNC, CURRENT", "pgsql, db-data-status, CATCHUP|ASYNC, STALE",
			"pgsql, db-data-status, DISCONNECT, STALE", "pgsql, master-db, 100, NOT_CHECKED",
			"pgsqlms, master-db, 990, CURRENT", "pgsqlms, master-db, -1000, STALE",
			"pgsqlms, master-db, 1, NOT_CHECKED",
			"galera, master-db, 100, STALE", "redis, master-db, 1000, NOT_CHECKED",
			"db2, master-db, 1000, NOT_CHECKED" })
	void aScoreCountsOnlyWhereTheAgentMeansItSo(String agent, String attribute, String value,
	DatabaseReplica.State state)
			throws IOException {
		CrmMon report = report(agent, attribute, value);
		assertEquals(state, DatabaseReplica.of(report, "db", "b", "").state());
		assertEquals(DatabaseReplica.State.CURRENT, DatabaseReplica.of(report, "db", "a", "").state());
	}
}
