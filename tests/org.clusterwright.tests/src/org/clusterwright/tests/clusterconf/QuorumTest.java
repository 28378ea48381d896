package org.clusterwright.tests.clusterconf;

import static org.clusterwright.tests.clusterconf.Rules.PAIR;
import static org.clusterwright.tests.clusterconf.Rules.fails;
import static org.clusterwright.tests.clusterconf.Rules.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class QuorumTest {
	private static final String NODES = "node a { }\nnode b { }\n";

	private static Quorum quorum(String body) {
		return Designs.effective(Designs.cluster(body)).quorum();
	}

	/** A node always reaches itself, and what is outside must be asked. */
	@Test
	void heuristicAsksOutside() {
		String three = "network n 10.20.0.0/16 on nic eth0 cluster { gateway 10.20.0.254 }\nnode a { }\nnode b { }\nnode c { }\nquorumd { label q  heuristic \"ping -c1 -w1 %s\" }";
		fails("heuristic-asks-node", three.formatted("10.20.0.2"));
		fails("heuristic-asks-node", three.formatted("b.n"));
		passes("heuristic-asks-node", three.formatted("10.20.0.254"));
		passes("heuristic-asks-node", three.formatted("www.example.com"));
		fails("heuristic-unreached", three.formatted("192.0.2.1").replace("{ gateway 10.20.0.254 }", ""));
		passes("heuristic-unreached", three.formatted("192.0.2.1"));
	}

	@Test
	void heuristicEnds() {
		String disk = "node a { }\nnode b { }\nquorumd { label q  heuristic \"%s\" }";
		List.of("ping 10.1.20.254", "/bin/ping -W1 -i 2 gw", "test -e /x && ping gw", "arping -I bond0 10.1.20.254").forEach(p -> fails("heuristic-endless", disk.formatted(p)));
		List.of("ping -c1 -w1 10.1.20.254", "ping -qc 1 gw", "ping gw -w 2", "timeout 2 ping gw", "/usr/local/bin/ping-gateway gw").forEach(p -> passes("heuristic-endless", disk.formatted(p)));
	}

	@Test
	void broadcastIsATransport() {
		List.of("udp", "udpu", "udpb").forEach(t -> fails("transport-and-broadcast", NODES + "cman { transport " + t + "  broadcast yes }"));
		fails("transport-and-broadcast", NODES + "cman { transport udpu  option broadcast yes }");
		List.of("transport udpu  broadcast no", "transport udpb", "broadcast yes").forEach(s -> passes("transport-and-broadcast", NODES + "cman { " + s + " }"));
	}

	@Test
	void secondRingIsApart() {
		String rings = "network a 10.1.0.0/16 on bond0 cluster\nnetwork b 10.2.0.0/16 vlan 5 on %s ring1\nbond bond0, bond1\nnode n { }";
		fails("rings-on-one-link", rings.formatted("bond0"));
		passes("rings-on-one-link", rings.formatted("bond1"));
	}

	@Test
	void quorumDiskHasADiskOfItsOwn() {
		String san = "quorumd { device /dev/mapper/q }\nnode a { }\nnode b { }\nvolume-group san on %s";
		fails("device-used-twice", san.formatted("/dev/mapper/q"));
		passes("device-used-twice", san.formatted("/dev/mapper/data"));
	}

	@Test
	void tutorialHasTheNumbersOfCmanToolStatus() {
		Quorum quorum = Designs.effective(Designs.tutorial()).quorum();
		assertEquals(29382L, quorum.clusterId().value());
		assertEquals("239.192.114.57", quorum.multicast().orElseThrow().value().toString());
		assertEquals(Optional.of(1L), quorum.expectedVotes().map(Effective::value));
		assertEquals(2, quorum.totalVotes());
		assertEquals(1, quorum.quorum());
		assertEquals(5405L, quorum.port().value());
	}

	@Test
	void twoNodeFollowsFromTwoNodesOfOneVoteWithoutDisk() {
		assertTrue(quorum(NODES).twoNode().value());
		assertFalse(quorum("node a { }").twoNode().value());
		assertFalse(quorum(NODES + "node c { }").twoNode().value());
		assertFalse(quorum("node a votes 2 { }\nnode b { }").twoNode().value());
		assertFalse(quorum(NODES + "quorumd { label x }").twoNode().value());
		assertFalse(quorum(NODES + "quorum majority").twoNode().value());
		assertFalse(quorum(NODES + "cman { two-node no }").twoNode().value());
	}

	@Test
	void votesOfTheDiskAreOneLessThanTheNodes() {
		Quorum quorum = quorum(NODES + "node c { }\nquorumd { label x }");
		assertEquals(2L, quorum.diskVotes().orElseThrow().value());
		assertEquals(5L, quorum.expectedVotes().orElseThrow().value());
		assertEquals(3, quorum.quorum());
		assertEquals(Optional.empty(), quorum(NODES + "node c { }").expectedVotes());
		assertEquals(2, quorum(NODES + "node c { }").quorum());
		assertEquals(2, quorum(NODES + "quorum majority").quorum());
	}

	@Test
	void predictedIdentityGivesWay() {
		assertEquals(4711L, quorum("cman { cluster-id 4711 }").clusterId().value());
		assertEquals("239.192.18.121", quorum("cman { cluster-id 4711 }").multicast().orElseThrow().value().toString());
		assertEquals("239.192.9.9", quorum("cman { multicast 239.192.9.9 }").multicast().orElseThrow().value().toString());
		assertTrue(quorum("cman { transport udpu }").multicast().isEmpty());
		assertTrue(quorum("cman { broadcast yes }").multicast().isEmpty());
	}

	@Test
	void identityOfTheCluster() {
		assertTrue(Designs.codes("cluster sixteen-letters0 { node a { } }").contains("cluster-name-too-long"));
		assertFalse(Designs.codes("cluster fifteen-letters { node a { } }").contains("cluster-name-too-long"));
		assertTrue(Designs.codes("cluster a.b { node a { } }").contains("cluster-name-characters"));
		assertFalse(Designs.codes("cluster a-b_1 { node a { } }").contains("cluster-name-characters"));
		assertTrue(Designs.codes("cluster a version 0 { node a { } }").contains("config-version"));
		assertFalse(Designs.codes("cluster a version 1 { node a { } }").contains("config-version"));
	}

	@Test
	void nodes() {
		fails("no-nodes", "");
		passes("no-nodes", "node a { }");
		fails("too-many-nodes", nodes(17));
		passes("too-many-nodes", nodes(16));
		fails("node-id-range", "node a id 0 { }");
		passes("node-id-range", "node a id 1 { }");
		fails("duplicate-node-id", "node a id 2 { }\nnode b { }");
		passes("duplicate-node-id", "node a id 2 { }\nnode b id 1 { }");
		fails("duplicate-host-name", "domain x.org\nnode a { }\nnode a.x.org { }");
		passes("duplicate-host-name", "domain x.org\nnode a { }\nnode a.y.org { }");
	}

	private static String nodes(int n) {
		StringBuilder body = new StringBuilder();
		for (int i = 1; i <= n; i++) {
			body.append("node n").append(i).append(" { }\n");
		}
		return body.toString();
	}

	@Test
	void votes() {
		fails("two-node-count", "quorum two-node\nnode a { }");
		fails("two-node-count", "cman { two-node yes }\n" + NODES + "node c { }");
		passes("two-node-count", "quorum two-node\n" + NODES);
		fails("two-node-votes", "quorum two-node\nnode a votes 2 { }\nnode b { }");
		passes("two-node-votes", "quorum two-node\n" + NODES);
		fails("two-node-disk", "quorum two-node\nquorumd { label x }\n" + NODES);
		passes("two-node-disk", "quorum with-disk\nquorumd { label x }\n" + NODES);
		fails("two-node-expected", "cman { expected-votes 2 }\n" + NODES);
		passes("two-node-expected", "cman { expected-votes 1 }\n" + NODES);
		fails("two-node-lost", "quorum majority\n" + NODES);
		passes("two-node-lost", NODES);
		fails("expected-votes-sum", "cman { expected-votes 2 }\nnode c { }\n" + NODES);
		passes("expected-votes-sum", "cman { expected-votes 3 }\nnode c { }\n" + NODES);
	}

	@Test
	void quorumDisk() {
		fails("quorum-disk-missing", "quorum with-disk\n" + NODES);
		passes("quorum-disk-missing", "quorum with-disk\nquorumd { label x }\n" + NODES);
		fails("quorum-disk-unnamed", "quorumd { tko 5 }\n" + NODES);
		passes("quorum-disk-unnamed", "quorumd { device /dev/sdb }\n" + NODES);
		fails("heuristic-alone", "quorumd { label x  heuristic \"true\" }\n" + NODES);
		passes("heuristic-alone", "quorumd { label x  reboot no  heuristic \"true\" }\n" + NODES);
		passes("heuristic-alone", "quorumd { label x  heuristic \"true\"  heuristic \"false\" }\n" + NODES);
		fails("quorum-disk-on-drbd", "quorumd { device /dev/drbd3 }\n" + NODES);
		fails("quorum-disk-on-drbd", "quorumd { device /dev/sda5 }\ndrbd { resource r0 on sda5 }\n" + NODES);
		fails("quorum-disk-on-drbd", "quorumd { device /dev/vg/q }\ndrbd { resource r0 on sda5 }\nvolume-group vg on r0 { }\n" + NODES);
		passes("quorum-disk-on-drbd", "quorumd { device /dev/sdb }\ndrbd { resource r0 on sda5 }\n" + NODES);
		fails("quorum-disk-votes", "quorumd { label x  votes 3 }\n" + NODES);
		passes("quorum-disk-votes", "quorumd { label x  votes 1 }\n" + NODES);
		fails("quorum-disk-no-heuristic", "quorumd { label x }\n" + NODES);
		passes("quorum-disk-no-heuristic", "quorumd { label x  heuristic \"true\" }\n" + NODES);
		passes("quorum-disk-no-heuristic", "quorumd { label x  master-wins yes }\n" + NODES);
		passes("quorum-disk-slow", "quorumd { label x }\n" + NODES);
		fails("quorum-disk-slow", "quorumd { label x  tko 10 }\n" + NODES);
		// qdiskd refuses to start with these, although the token is twice interval times tko.
		fails("quorum-disk-slow", "quorumd { label x  tko 5 }\n" + NODES);
		fails("quorum-disk-slow", "quorumd { label x  tko 3 }\ntotem { token 9s }\n" + NODES);
		passes("quorum-disk-slow", "quorumd { label x  tko 10 }\ntotem { token 21s }\n" + NODES);
	}

	@Test
	void totem() {
		fails("secauth-off", "totem { secauth off }");
		passes("secauth-off", "totem { secauth yes }");
		fails("token-default", "totem { secauth off }");
		passes("token-default", "totem { token 10s }");
		fails("token-short", "totem { token 500ms }");
		passes("token-short", "totem { token 5s }");
		fails("ring-missing", "totem { rrp passive }");
		fails("ring-conflict", "totem { rrp none }\nnetwork sn 10.10.0.0/16 on nic eth1 ring1");
		passes("ring-conflict", "totem { rrp none }\nnetwork sn 10.10.0.0/16 on nic eth1");
		passes("ring-missing", "totem { rrp passive }\nnetwork sn 10.10.0.0/16 on nic eth1 ring1");
		fails("multicast-address", "cman { multicast 10.1.1.1 }");
		fails("multicast-scope", "cman { multicast 224.1.1.1 }");
		passes("multicast-scope", "cman { multicast 239.192.1.1 }");
		passes("multicast-address", "cman { multicast 239.192.1.1 }");
	}

	@Test
	void parametersHaveTypes() {
		fails("bad-value", "totem { token 10 }");
		fails("bad-value", "totem { token 1500ms  consensus 1ns }");
		fails("bad-value", "fencing { post-join-delay 1500ms }");
		fails("bad-value", "quorumd { interval 0s }");
		passes("bad-value", "fencing { post-join-delay 1min }\ntotem { token 1500ms }\nboot-services { cman off }");
		fails("unknown-parameter", "totem { tokn 10s }");
	}

	@Test
	void aPlainPairHasNothingToComplainAbout() {
		assertEquals(List.of(), Designs.codes(Designs.cluster(PAIR)));
	}

	@Test
	void daemonsKnowTheirDefaults() {
		var daemons = Designs.effective(Designs.tutorial()).daemons();
		assertEquals("10000ms", daemons.value("totem", "token").orElseThrow().value());
		assertEquals("30s", daemons.value("fencing", "post-join-delay").orElseThrow().value());
		assertFalse(Designs.effective(Designs.tutorial()).bootServices().startsAtBoot("cman"));
		assertTrue(Designs.effective(Designs.cluster("boot-services { cman yes }")).bootServices().startsAtBoot("cman"));
	}

	@Test
	void heuristicAsksNoService() {
		String disk = "network n 10.20.0.0/16 on nic eth0 cluster\n" + NODES + "host www 10.20.0.9\nservice web { start ip 10.20.0.9/16 }\nquorumd { label q  %s  heuristic \"ping -c1 -w1 %s\" { score 2 } }";
		fails("heuristic-asks-service", disk.formatted("", "10.20.0.9"));
		fails("heuristic-asks-service", disk.formatted("", "www"));
		passes("heuristic-asks-service", disk.formatted("", "10.20.0.8"));
		fails("heuristic-asks-node", disk.formatted("", "localhost"));
		fails("quorum-disk-score", disk.formatted("min-score 3", "10.20.0.8"));
		fails("quorum-disk-score", disk.formatted("option \"min_score\" \"3\"", "10.20.0.8"));
		passes("quorum-disk-score", disk.formatted("min-score 2", "10.20.0.8"));
	}

	@Test
	void noNodeStopsTheOthers() {
		fails("votes-of-one-node", "node a votes 3 { }\nnode b { }\nnode c { }");
		passes("votes-of-one-node", "node a votes 2 { }\nnode b votes 2 { }\nnode c { }");
		passes("votes-of-one-node", NODES);
	}

	/** What is passed through counts as if it was written with the design's own word. */
	@Test
	void optionsAreNoWayRoundTheRules() {
		String three = NODES + "node c { }\n";
		fails("clean-start", three + "fencing { option \"clean_start\" \"1\" }");
		passes("clean-start", three + "fencing { option \"clean_start\" \"0\" }");
		fails("post-join-delay-short", PAIR.replace("post-join-delay 60s", "option \"post_join_delay\" \"3\""));
		passes("post-join-delay-short", PAIR.replace("post-join-delay 60s", "option \"post_join_delay\" \"60\""));
		fails("two-node-count", three + "cman { option \"two_node\" \"1\" }");
		fails("expected-votes-sum", three + "cman { option \"expected_votes\" \"1\" }");
		fails("token-short", three + "totem { option \"token\" \"500\" }");
		passes("token-short", three + "totem { option \"token\" \"10000\" }");
		fails("ring-missing", "totem { option \"rrp_mode\" passive }");
		fails("quorum-disk-on-drbd", three + "quorumd { option \"device\" /dev/drbd0 }");
		fails("bad-value", three + "fencing { option \"post_join_delay\" soon }");
		fails("bad-value", "service s { option \"recovery\" never }");
		passes("bad-value", "service s { option \"recovery\" relocate  option \"max_restarts\" \"2\" }");
		fails("literal-password", "fence-device i agent fence_ilo { option \"passwd\" x }");
		fails("option-in-head", "node a { option \"votes\" \"3\" }");
		fails("option-in-head", "fence-device i agent fence_ilo { option \"agent\" fence_dummy }");
		passes("option-in-head", "node a { option \"weight\" \"3\" }");
	}
}
