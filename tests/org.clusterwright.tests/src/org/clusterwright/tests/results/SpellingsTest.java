package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster needs the same of its nodes, however its resources are written. SPELLINGS_SEED tries other designs. */
class SpellingsTest {
	private static final List<String> SAFETY = List.of("agent-ports-unknown", "agent-program-missing", "timeout-short");

	private static String design(String stack, String resources) {
		return """
				cluster c {
				    stack %s
				    network lan 192.0.2.0/24 on nic eno1 cluster
				    node a id 1 { nic eno1 }
				    node b id 2 { nic eno1 }
				    %s
				}
				""".formatted(stack, resources);
	}

	static Set<String> needs(EffectiveCluster cluster) {
		Set<String> needs = new TreeSet<>();
		cluster.firewall().openings(cluster.nodes().getFirst()).forEach(opening -> needs.add(opening.protocol() + " "
				+ opening.ports().orElseThrow().value() + opening.source().map(s -> " from " + s.value()).orElse("")
				+ opening.destination().map(to -> " to " + to.value()).orElse("")));
		cluster.packages().forEach(required -> needs.add(required.name()));
		return needs;
	}

	private static Set<String> needs(String design) {
		Set<String> needs = needs(Designs.effective(design));
		// A note on a timeout is about a value that somebody has written, so it depends on the spelling.
		Designs.LANGUAGE.validate(design).findings().stream()
				.filter(finding -> finding.code() != Code.TIMEOUT_SHORT || finding.severity() != Severity.INFO)
				.map(finding -> finding.code().id()).filter(SAFETY::contains).forEach(needs::add);
		return needs;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			primitive f stonith:fence_xvm                                       | TCP 1229
			primitive f stonith:fence_xvm { params ipport=1300 }                | TCP 1300
			configure cib { primitive f { agent stonith:fence_kdump } }         | UDP 7410 from 192.0.2.2
			primitive p azure-lb { params port=61500 }                          | TCP 61500
			service s { start agent p { type ocf:heartbeat:gcp-ilb } }          | TCP 60000
			clone k { primitive d ocf:pacemaker:controld }                      | TCP 21064 from 192.0.2.2
			clone k { primitive d ocf:pacemaker:controld }                      | dlm-controld
			clone k { primitive d lvmlockd }                                    | lvm2-lockd
			clone k { primitive d Filesystem { params fstype="gfs2" } }         | gfs2-utils
			promotable k { primitive d galera }                                 | TCP 4567-4568 from 192.0.2.2
			primitive p aws-vpc-move-ip { op defaults }                         | agent-program-missing
			primitive p ocf:acme:shop                                           | agent-ports-unknown
			service s { start agent p { type ocf:heartbeat:SAPDatabase } }      | timeout-short
			""")
	void anAgentGetsWhatItNeeds(String resources, String need) {
		assertFalse(needs(design("debian12", "")).contains(need));
		Set<String> needs = needs(design("debian12", resources));
		assertTrue(needs.contains(need), needs::toString);
	}

	@Test
	void whatIsProvidedIsNotMissed() {
		assertTrue(Collections.disjoint(SAFETY, needs(design("debian12", """
				primitive p aws-vpc-move-ip { op defaults  setup packages=awscli }
				primitive r IPadr2
				primitive q SAPDatabase { op defaults  setup tcp-ports=1527 }"""))));
	}

	@Test
	void everyAgentNeedsTheSameInAServiceAndAsAPrimitive() {
		Random random = new Random(Long.parseLong(System.getenv().getOrDefault("SPELLINGS_SEED", "1")));
		List<String> agents = new ArrayList<>(AgentCatalog.agents());
		agents.addAll(List.of("systemd:nginx", "systemd:postgresql.service", "systemd:own", "ocf:acme:shop"));
		Collections.shuffle(agents, random);
		List<String> differences = new ArrayList<>();
		while (!agents.isEmpty()) {
			String inner = "";
			for (int i = random.nextInt(4); i >= 0 && !agents.isEmpty(); i--) {
				inner = "start agent r" + i + " { type " + agents.removeLast() + "  " + inner + " }";
			}
			String service = "service s { " + (random.nextBoolean() ? "clients 198.51.100.0/24  " : "")
					+ (random.nextBoolean() ? inner : "start ip 192.0.2.50/24 { " + inner + " }") + " }";
			String text = design(random.nextBoolean() ? "el9" : "debian13", service);
			Set<String> before = needs(text);
			Set<String> after = needs(Replacement.apply(text, assertInstanceOf(EditResult.Edited.class,
					new ClusterEditor(Designs.LANGUAGE).edit(text, CibRewrite::convert), service).replacements()));
			Stream.concat(before.stream(), after.stream()).filter(need -> before.contains(need) != after.contains(need))
					.forEach(need -> differences.add(need + (after.contains(need) ? " comes: " : " goes: ") + service));
		}
		assertEquals("", String.join("\n", differences));
	}
}
