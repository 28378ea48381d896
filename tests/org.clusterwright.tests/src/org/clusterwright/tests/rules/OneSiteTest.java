package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.output.compare.SiteConflicts;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Two designs that are right by themselves, on one site. */
class OneSiteTest {
	private static final String ONE = """
			cluster one version 1 {
			    domain example.com
			    network n 10.20.0.0/16 on nic eth0 cluster
			    pdu pdu1 address 10.20.2.1
			    switch sw address 10.20.3.1
			    fence-device pdu1 agent fence_apc at pdu1 { login apc  passwd secret pdu }
			    fence-device ilo agent fence_ilo { login apc  passwd secret pdu }
			    node a { psu p on pdu1 outlet 1  nic eth0 mac 00:00:5E:00:53:01 via sw port 1  bmc 10.20.1.1  method m { call pdu1 port 1 } }
			    service web { start ip 10.20.9.1 }
			}
			""";
	/** As the other, with nothing of it but PDU and switch. */
	private static final String TWO = ONE.replace("cluster one", "cluster two").replace("node a {", "node b id 2 {").replace("outlet 1", "outlet 2").replace("port 1", "port 2").replace("53:01", "53:02")
			.replace("10.20.1.1", "10.20.1.2").replace("10.20.9.1", "10.20.9.2");

	private static List<String> clashes(String one, String two) {
		Map<String, ParsedDesign> designs = new LinkedHashMap<>();
		designs.put("one", Designs.LANGUAGE.validate(one));
		designs.put("two", Designs.LANGUAGE.validate(two));
		return SiteConflicts.clashes(designs).entrySet().stream().flatMap(e -> e.getValue().stream().map(f -> e.getKey() + ":" + f.place().line() + " " + f.code().id() + " " + f.message())).toList();
	}

	/** The second design with a change, and the message in the first one. */
	private static void clash(String expected, String from, String to) {
		String changed = TWO.replace(from, to);
		List<String> found = clashes(ONE, changed);
		assertEquals(List.of(expected), found.stream().filter(f -> f.startsWith("one:")).toList());
		assertEquals(2, found.size(), found.toString());
	}

	@Test
	void pdusAndSwitchesAreShared() {
		assertEquals(List.of(), clashes(ONE, TWO));
	}

	@Test
	void everythingElseBelongsToOneCluster() {
		clash("one:1 site-cluster-name There is another cluster 'one' in two:1; clusters on the same network need different names", "cluster two", "cluster one");
		clash("one:8 site-taken 10.20.1.1 cannot belong to both the BMC of a and the BMC of b (two:8)", "bmc 10.20.1.2", "bmc 10.20.1.1");
		clash("one:8 site-taken 10.20.0.1 cannot belong to both the node a and the node b (two:8)", "id 2", "id 1");
		clash("one:8 site-taken 00:00:5E:00:53:01 cannot belong to both eth0 of a and eth0 of b (two:8)", "53:02", "53:01");
		clash("one:8 site-taken outlet 1 of 10.20.2.1 cannot belong to both a and b (two:8)", "outlet 2", "outlet 1");
		clash("one:8 site-taken port 1 of 10.20.3.1 cannot belong to both eth0 of a and eth0 of b (two:8)", "via sw port 2", "via sw port 1");
		clash("one:9 site-taken 10.20.9.1 cannot belong to both a service and a service (two:9)", "10.20.9.2", "10.20.9.1");
		clash("one:8 site-taken 10.20.1.1 cannot belong to both the BMC of a and a service (two:9)", "10.20.9.2", "10.20.1.1");
	}

	@Test
	void whatTwoNodesHaveBothIsToldAtOnce() {
		clash("one:8 site-taken 10.20.1.1, 00:00:5E:00:53:01 cannot belong to both a and b (two:8)", "bmc 10.20.1.2", "bmc 10.20.1.1 nic eth1 mac 00:00:5E:00:53:01");
	}

	@Test
	void fencingStaysAtHome() {
		clash("one:8 site-fence A fence call would hit another cluster: the fencing of b uses outlet 1 of 10.20.2.1, which belongs to a (two:8)", "call pdu1 port 2", "call pdu1 port 1");
		clash("one:8 site-fence A fence call would hit another cluster: the fencing of b uses 10.20.1.1, which belongs to the BMC of a (two:8)", "call pdu1 port 2", "call pdu1 port 2 call ilo ipaddr 10.20.1.1");
	}

	@Test
	void oneHostIsInOneCluster() {
		clash("one:8 site-host 'a.example.com' is also a node in two:8; a host can only be in one cluster", "node b", "node a");
	}

	@Test
	void drbdHasPortsOfItsOwnOnASharedHost() {
		String drbd = "drbd { first-port %d  resource %s on sdb between a, c }\n    disk sdb size 1TB\n    node c id 9\n    service web";
		List<String> same = clashes(ONE.replace("service web", drbd.formatted(7789, "r0")), TWO.replace("node b", "node a").replace("service web", drbd.formatted(7789, "r5")));
		assertTrue(same.contains("one:9 site-taken TCP port 7789 on a.example.com, TCP port 7789 on c.example.com cannot belong to both the DRBD resource r0 and the DRBD resource r5 (two:9)"), same.toString());
		List<String> apart = clashes(ONE.replace("service web", drbd.formatted(7789, "r0")), TWO.replace("node b", "node a").replace("service web", drbd.formatted(7799, "r5")));
		assertTrue(apart.stream().noneMatch(f -> f.contains("TCP port")), apart.toString());
	}

	@Test
	void twoVersionsOfADesignAreToldOnce() {
		assertEquals(2, clashes(ONE, ONE.replace("version 1", "version 2")).size());
	}

	/** Names of clusters become numbers of 16 bits, and those addresses: two may be the same. */
	@Test
	void oneMulticastAddress() {
		String address = Designs.effective(ONE).quorum().multicast().orElseThrow().value().toString();
		clash("one:1 site-multicast The cluster in two:1 also uses multicast address " + address + " and port 5405; choose a different address or port", "domain", "cman { multicast " + address + " }  domain");
	}
}
