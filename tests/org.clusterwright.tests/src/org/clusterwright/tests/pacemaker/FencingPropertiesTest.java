package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names that Pacemaker 3.0.2 gives the fencing properties count like the old ones. */
class FencingPropertiesTest {
	private static String design(String stack, String statement) {
		return """
				cluster c version 1 {
				    stack %s
				    network lan 10.20.0.0/24 on nic ens3 cluster { addresses "10.20.0.1{id}" }
				    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
				    node a id 1 { bmc 10.20.0.111  nic ens3  method bmc { call bmc delay 15s } }
				    node b id 2 { bmc 10.20.0.112  nic ens3  method bmc { call bmc } }
				    %s
				}
				""".formatted(stack, statement);
	}

	private static EffectiveCluster cluster(String statement) {
		return Stacks.effective(Designs.LANGUAGE.parse(design("el10", statement)).root().orElseThrow());
	}

	@ParameterizedTest
	@CsvSource({"false, true", "off, true", "true, false"})
	void turningFencingOffIsAnError(String value, boolean isError) {
		assertEquals(isError, Designs.LANGUAGE
				.validate(design("el10", "pacemaker { option fencing-enabled " + value + " }")).hasErrors());
	}

	@Test
	void theNewNameWins() {
		assertEquals("90s", CibTree.graph(cluster("pacemaker { option fencing-timeout 90s  stonith-timeout 30s }"))
				.property("stonith-timeout").orElseThrow().value());
	}

	@Test
	void aWatchdogTimeoutMeansSbd() {
		assertTrue(Sbd.isDiskless(cluster("pacemaker { option fencing-watchdog-timeout 10s }")));
	}

	@ParameterizedTest
	@CsvSource({"el9, true", "debian13, true", "el10, false"})
	void anOlderPacemakerIgnoresThem(String stack, boolean isReported) {
		assertEquals(isReported, Designs.codes(design(stack, "pacemaker { option fencing-timeout 90s }"))
				.contains("name-misplaced"));
	}
}
