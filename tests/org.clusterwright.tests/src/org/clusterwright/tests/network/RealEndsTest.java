package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The firewall and the diagram follow the addresses of DRBD's hosts. ConnectionLawTest sends the packets. */
class RealEndsTest {
	private static final String ON_SPARE = "peer a { address 10.44.0.1 }  peer b { address 10.44.0.2 }";

	private static EffectiveCluster cluster(String stack, String first, String second) {
		return Designs.effective(design(stack, first, second));
	}

	private static String design(String stack, String first, String second) {
		return Designs.cluster("""
				stack %s
				network lan 192.168.40.0/24 on nic eth0 cluster
				network sn 10.10.0.0/24 on nic eth1 replication
				network spare 10.44.0.0/24, fd00:44::/64 on nic eth2
				node a id 1 { nic eth0  nic eth1  nic eth2 }
				node b id 2 { nic eth0  nic eth1  nic eth2 }
				disk sdb size 100GB label gpt { partition 1 20GiB  partition 2 20GiB }
				drbd { resource r0 on sdb1 { %s }  resource r1 on sdb2 { %s } }
				""".formatted(stack, first, second));
	}

	private static Map<String, String> firewall(EffectiveCluster cluster) {
		Map<String, String> files = new TreeMap<>();
		((Plan) new Planner().plan(cluster, List.of())).trees().getFirst().files().stream()
				.filter(file -> file.path().text().matches(".*(nftables.conf|firewalld|ip6?tables).*"))
				.forEach(file -> files.put(file.path().text().replaceFirst(".*/", ""), file.content().text()));
		return files;
	}

	private static String labels(EffectiveCluster cluster) {
		return StorageDiagram.arrangements(cluster, DiagramOptions.ALL).getFirst().scene().shapes().stream()
				.filter(Box.class::isInstance).map(shape -> String.join(" ", ((Box) shape).label()).strip()).toList()
				.toString();
	}

	@ParameterizedTest
	@ValueSource(strings = { "rhcs3", "el9", "debian12" })
	void theUsualAddressesChangeNothingWhenTheyAreTyped(String stack) {
		assertEquals(firewall(cluster(stack, "", "")), firewall(cluster(stack, ON_SPARE.replace("44", "10"), "")));
	}

	/** A zone would take the peer out of the node's own zone, and so close what that has open. */
	@Test
	void firewalldGetsNoZoneForOtherAddresses() {
		Map<String, String> files = firewall(cluster("el9", ON_SPARE, ""));
		assertTrue(files.get("cluster-services.xml").contains("<source address=\"10.44.0.2\"/><port port=\"7789\""));
		assertFalse(files.get("replication.xml").matches("(?s).*(10.44|7789).*"), files::toString);
		assertTrue(files.get("replication.xml").contains("<port port=\"7790\""), files::toString);
	}

	@Test
	void aZoneKeepsItsPeersForWhatTheUserHasAdded() {
		Map<String, String> files = firewall(Designs.effective(design("el9", ON_SPARE, ON_SPARE).replace("drbd {",
				"raw /etc/firewalld/zones/replication.xml \"<service name='nfs'/>\"  drbd {")));
		assertTrue(files.get("replication.xml").contains("<source address=\"10.10.0."), files::toString);
	}

	@Test
	void aLinkStaysOpenForANameThatOnlyTheDesignAndDnsKnow() {
		String nodes = "node 1 { ring1_addr \"a.spare.\" }  node 2 { ring1_addr \"b.spare.\" }";
		Map<String, String> files = firewall(Designs.effective(design("debian12", "", "").replace("drbd {",
				"configure corosync { nodelist { " + nodes + " } }  drbd {")));
		assertTrue(files.get("nftables.conf").matches("(?s).*10\\.44\\.0\\.[^\\n]*5406.*"), files::toString);
	}

	@Test
	void el6HasIpv6PeersInIp6tablesOnly() {
		Map<String, String> files = firewall(Designs.effective(
				design("rhcs3", "", "").replaceAll("id (\\d) \\{", "$0 ring1-name \"fd00:44::10$1\" ")));
		assertEquals(2, files.size(), files.keySet()::toString);
		files.forEach(
				(name, text) -> assertEquals(name.contains("ip6"), text.contains("-s fd00:44::102 -p udp"), name));
	}

	@Test
	void theDiagramShowsTheNetworksThatAreUsed() {
		String moved = labels(cluster("debian12", ON_SPARE, ON_SPARE));
		assertTrue(moved.contains("eth2") && moved.contains("spare") && !moved.contains("eth1"), moved);
		String mixed = labels(cluster("debian12", ON_SPARE, ""));
		assertTrue(mixed.contains("DRBD r0 over spare") && mixed.contains("DRBD r1 over sn"), mixed);
		String unknown = labels(cluster("debian12", ON_SPARE.replace("44", "9"), ON_SPARE.replace("44", "9")));
		assertFalse(unknown.contains("eth"), unknown);
	}

	@Test
	void theRoleCountsWhereTheHostsAre() {
		EffectiveCluster cluster = cluster("debian12", ON_SPARE, ON_SPARE);
		assertEquals(List.of(List.of(NetworkRole.CLUSTER), List.of(), List.of(NetworkRole.REPLICATION)),
				cluster.networks().all().stream().map(new ReplicationNetworks(cluster)::roles).toList());
	}
}
