package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.whatif.Predictions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Predictions are about the result, after {@code configure} is applied. */
class ConfiguredPredictionsTest {
	/** What a test adds is on line 7. */
	private static final String DESIGN = """
			cluster c { stack el9  network lan 10.0.0.0/24 on nic eth0 cluster { addresses "10.0.0.{id}" }
				network front 10.1.0.0/24 on nic eth1 { addresses "10.1.0.{id}" }
				fence-device bmc per node agent fence_ipmilan { username u  password secret p }
				node a id 1 { bmc 10.0.0.11  nic eth0  nic eth1  method m { call bmc } }
				node b id 2 { bmc 10.0.0.12  nic eth0  nic eth1  method m { call bmc } }
				failover-domain first ordered { member a priority 1  member b priority 2 }
				service web in first { start ip 10.1.0.9/24 }
				%s
			}""";
	private static final String BARE = """
			cluster c { stack el9  node a id 1 { }  node b id 2 { }  configure cib {
				primitive job { agent ocf:pacemaker:Dummy }  location l { rsc job  node a  score 50 }
				%s
			} }""";
	private static final String DEVICES = """
			primitive fa { agent stonith:fence_xvm  params { pcmk_host_map "a:vm1"  %s } }
			primitive fb { agent stonith:fence_xvm  params { pcmk_host_map "b:vm2" } }
			""";

	private static Prediction fail(String design, String... parts) {
		assertTrue(!Designs.codes(design).contains("syntax"), design);
		EffectiveCluster cluster = Designs.effective(design);
		return Predictions.of(cluster).failure(RackTest.parts(cluster, parts));
	}

	private static String cib(String statements) {
		return DESIGN.formatted("configure cib { " + statements + " }");
	}

	private static String told(Prediction prediction) {
		return prediction.verdict().label() + ": " + prediction.summary();
	}

	@ParameterizedTest
	@ValueSource(strings = { "crm_feature_set 3.16.1  property { dc-version 2.1.5  have-watchdog false }",
			"alert mail { path /bin/true }", "group web { description x }",
			"primitive bmc_a { op monitor { timeout 90s } }" })
	void bookkeepingChangesNothing(String statements) {
		assertEquals("failover: a is fenced by m; web restarts on b.", told(fail(cib(statements), "a")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			location no { rsc web  node b  score "-INFINITY" } | outage: a is fenced by m; web is down: no other node
			node b { params { standby on } }                   | outage: a is fenced by m; web is down: no other node
			group web { meta { is-managed false } }            | blocked: a is fenced by m; web is blocked: the cluster
			property { maintenance-mode true }                 | blocked: web is blocked: the cluster does not manage
			property { stonith-enabled false }                 | data at risk: a is not fenced; web restarts on b
			group web { meta { target-role Stopped } }         | failover: a is fenced by m.
			location no { rsc bmc_a  node b  score "-INFINITY" } | blocked: a cannot be fenced; web is blocked
			""")
	void aStatementThatMattersIsFollowed(String statements, String outcome) {
		String told = told(fail(cib(statements), "a"));
		assertTrue(told.startsWith(outcome), told);
	}

	@Test
	void resourcesThatOnlyConfigureHasArePredicted() {
		String db = "clone db { meta { promotable true }  primitive p { agent ocf:pacemaker:Stateful } }"
				+ "  colocation c { rsc web  with-rsc db  with-rsc-role Promoted  score INFINITY }";
		Prediction prediction = fail(cib(db), "a");
		assertEquals("failover: a is fenced by m; db is promoted on b; web restarts on b.", told(prediction));
		assertTrue(prediction.assumptions().toString().contains("Promoted before the failure: db on a"));
	}

	@Test
	void aPingRuleMovesTheServiceOffADeadLink() {
		String ping = """
				clone pings { primitive ping { agent ocf:pacemaker:ping  params { host_list 10.1.0.254 } } }
				location up { rsc web  rule { score "-INFINITY"
					expression { attribute pingd  operation lt  value 1 } } }
				""";
		assertEquals("failover: web restarts on b: a gets no answer to its pings.", told(fail(cib(ping), "a/front")));
		assertEquals(Verdict.OUTAGE, fail(cib(""), "a/front").verdict());
	}

	@Test
	void anOpenRuleIsNamedOnlyWhereItChangesTheOutcome() {
		String design = cib("location night { rsc web  rule { score \"-INFINITY\"  expression { attribute \"#uname\""
				+ "  operation eq  value b }  date_expression { operation gt  start 2030-01-01 } } }");
		assertEquals("unknown: It depends on the rule in location night (line 8), which depends on the date.",
				told(fail(design, "a")));
		assertEquals(Verdict.FAILOVER, fail(design, "b").verdict());
	}

	@Test
	void aDesignWithoutHardwareAssumesThatItsFenceDevicesWork() {
		Prediction prediction = fail(BARE.formatted(DEVICES.formatted("")), "a");
		assertEquals("failover: a is fenced by fa; job restarts on b.", told(prediction));
		assertTrue(prediction.assumptions().getFirst().startsWith("The fence device fa stops a."));
		assertEquals(Verdict.BLOCKED, fail(BARE.formatted(""), "a").verdict());
	}

	@Test
	void aDelayInConfigureDecidesTheRace() {
		assertEquals(List.of(Verdict.RACE, Verdict.FAILOVER), Stream.of("", "pcmk_delay_base 15s")
				.map(delay -> fail(BARE.formatted(DEVICES.formatted(delay)), "a/corosync").verdict()).toList());
		assertEquals("failover: a is fenced by m; web restarts on b.",
				told(fail(cib("primitive bmc_b { params { pcmk_delay_base 15s } }"), "a/corosync")));
	}

	@Test
	void quorumFollowsTheFinalCorosyncConf() {
		String alone = "configure corosync { quorum { without two_node } }";
		assertEquals("outage: web is down: there is no quorum.", told(fail(DESIGN.formatted(alone), "a")));
		assertEquals(Verdict.FAILOVER, fail(DESIGN.formatted(alone
				+ "  configure cib { property { no-quorum-policy ignore } }"), "a").verdict());
		assertEquals(List.of(), fail(DESIGN.formatted("configure corosync { without quorum }"), "b").quorate());
		assertEquals(10_000 + 12_000,
				fail(DESIGN.formatted("configure corosync { totem { token 10000 } }"), "a").lostAt().getAsLong());
	}
}
