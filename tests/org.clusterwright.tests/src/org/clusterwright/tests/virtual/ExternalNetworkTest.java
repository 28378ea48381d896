package org.clusterwright.tests.virtual;

import static org.clusterwright.tests.virtual.VirtualDesigns.design;
import static org.clusterwright.tests.virtual.VirtualDesigns.files;
import static org.clusterwright.tests.virtual.VirtualDesigns.plan;
import static org.clusterwright.tests.virtual.VirtualDesigns.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class ExternalNetworkTest {
	private static final String INTERFACE_FILES = "/etc/(network|NetworkManager|netplan|systemd/network)/.*";
	private static final String OWN_BACK =
			"10.20.0.0/24 on nic ens4 cluster replication { addresses \"10.20.0.1{id}\" }";
	private static final String DHCP_BACK =
			"10.20.0.0/24 cluster replication { addresses \"10.20.0.1{id}\"  configured-by dhcp }";

	@Test
	void nothingConfiguresTheNetworkButTheAddressesAreUsed() {
		for (StackName stack : PracticePlan.stacks()) {
			// A NIC with a MAC address would otherwise be renamed.
			String text = design("sbd", "debian12", stack.toString(), "hypervisor hv1",
					"hypervisor hv1  nic eth0 mac 00:00:5E:00:53:01");
			Plan plan = plan(text);
			EffectiveCluster cluster = Designs.effective(text);
			assertEquals("", files(plan, "node1", INTERFACE_FILES), stack.toString());
			Stream<String> names = Stream.concat(cluster.packages().stream().map(RequiredPackage::name),
					cluster.bootServices().of(cluster.nodes().getFirst()).stream().map(s -> s.name()));
			assertEquals(List.of(), names.filter(n -> n.matches("(?i).*(network|ifupdown|netplan).*")).toList());
			for (String paths : List.of("/etc/hosts", "/etc/corosync/corosync.conf", "/etc/drbd.d/.*")) {
				assertTrue(files(plan, "node1", paths).contains("10.20.0.12"), stack + " " + paths);
			}
			String firewall = files(plan, "node1", "/etc/(nftables.conf|firewalld/.*)");
			assertTrue(firewall.contains("10.20.0.12") && firewall.matches("(?s).*port[ =\"]+68\\b.*"), firewall);
		}
	}

	@Test
	void theDesignCanConfigureSomeNetworks() {
		String mixed = design("sbd", DHCP_BACK, OWN_BACK, "method sbd", "nic ens3  nic ens4  method sbd",
				"192.168.10.0/24 {", "192.168.10.0/24 on nic ens3 {");
		assertEquals(List.of(), problems(mixed));
		String interfaces = files(plan(mixed), "node1", INTERFACE_FILES);
		assertTrue(interfaces.contains("ens4") && !interfaces.contains("ens3"), interfaces);
		assertTrue(problems(mixed.replace("on nic ens4", "vlan 5 on nic ens3")).contains("link-has-two-owners"));
	}

	@Test
	void whatIsDangerousOrInVainIsReported() {
		assertEquals(List.of(), problems(design("sbd")));
		assertEquals(List.of("dhcp-needs-reservation", "dhcp-needs-reservation"),
				problems(design("sbd").replaceFirst("silence .*", "")));
		assertEquals(List.of("address-not-stated", "address-not-stated"),
				problems(design("sbd", "addresses \"10.20.0.1{id}\"", "")));
		assertEquals(List.of("network-setting-ignored"),
				problems(design("sbd", "gateway 192", "dns 10.1.1.1  gateway 192")));
	}

	@Test
	void aLinkIsWatchedOnlyUnderAKnownName() {
		String watched = design("sbd", "192.168.10.50/24 {", "192.168.10.50/24 { monitor-link yes ");
		assertEquals(List.of("link-name-unknown"), problems(watched));
		String named = watched.replace("192.168.10.0/24 {", "192.168.10.0/24 on nic ens18 {");
		assertEquals(List.of(), problems(named));
		assertTrue(files(plan(named), "node1", ".*/cib.xml").contains("name=\"interface\" value=\"ens18\""));
		assertFalse(files(plan(named), "node1", INTERFACE_FILES).contains("ens18"));
	}
}
