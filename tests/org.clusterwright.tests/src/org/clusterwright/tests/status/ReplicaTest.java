package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.core.readers.Replica;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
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
			<nvpair id="socket" name="socket" value="./replica.sock"/></instance_attributes></primitive></clone>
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
		Files.writeString(directory.resolve("functions"), Replica.FUNCTIONS);
		String answers = Tool.run(directory, Map.of("CIB_file", "cib.xml"), "", "unshare", "--net", "--pid",
				"--kill-child", "sh", Tool.ownOracle("replica-cases.sh").toString(), agent,
				Tool.file(Designs.root().resolve(".build/oracles/usr/sbin/nft")).toString()).assertOk().output();
		assertEquals(List.of("CURRENT", "it cannot reach the primary", "it lags behind the primary", "NOT_CHECKED"),
				answers.lines().filter(line -> line.startsWith("replica "))
				.map(line -> Replica.of(report, "db", "b", line))
						.map(copy -> copy.isStale() ? copy.reason() : copy.state().name()).toList(), answers);
	}

	@ParameterizedTest
	@CsvSource({ "pgsql, db-data-status, STREAMING|SYNC, CURRENT", "pgsql, db-data-status, CATCHUP|ASYNC, STALE",
			"pgsql, db-data-status, DISCONNECT, STALE", "pgsql, master-db, 100, NOT_CHECKED",
			"pgsqlms, master-db, 990, CURRENT", "pgsqlms, master-db, -1000, STALE",
			"pgsqlms, master-db, 1, NOT_CHECKED",
			"galera, master-db, 100, STALE", "redis, master-db, 1000, NOT_CHECKED",
			"db2, master-db, 1000, NOT_CHECKED" })
	void aScoreCountsOnlyWhereTheAgentMeansItSo(String agent, String attribute, String value, Replica.State state)
			throws IOException {
		CrmMon report = report(agent, attribute, value);
		assertEquals(state, Replica.of(report, "db", "b", "").state());
		assertEquals(Replica.State.CURRENT, Replica.of(report, "db", "a", "").state());
	}
}
