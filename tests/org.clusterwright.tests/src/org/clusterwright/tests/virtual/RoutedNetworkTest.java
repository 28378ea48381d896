package org.clusterwright.tests.virtual;

import static org.clusterwright.tests.virtual.VirtualDesigns.design;
import static org.clusterwright.tests.virtual.VirtualDesigns.files;
import static org.clusterwright.tests.virtual.VirtualDesigns.plan;
import static org.clusterwright.tests.virtual.VirtualDesigns.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.core.output.plan.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoutedNetworkTest {
	private static final String INTERFACE_FILES = "/etc/(network|NetworkManager|netplan)/.*";

	private static String with(String statements) {
		return design("routed", "    disk disk/", statements + "\n    disk disk/");
	}

	private static void run(String... arguments) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		assertEquals(0, Main.run(arguments, InputStream.nullInputStream(), out, out), out::toString);
	}

	@Test
	void eachNodeGetsItsOwnPrefixGatewayAndRoutes() {
		for (String stack : List.of("el9", "debian12")) {
			String text = design("routed", "el9", stack);
			assertEquals(List.of(), problems(text));
			Plan plan = plan(text);
			String second = files(plan, "n2", INTERFACE_FILES);
			assertTrue(Stream.of("10.0.2.12/25", "10.0.2.1\n", "10.9.2.1", "10.9.1.0/24")
					.allMatch(second::contains), second);
			assertFalse(second.contains("10.0.1.1") || second.contains("10.9.1.1"), second);
			String firewall = files(plan, "n1", "/etc/(nftables.conf|firewalld/.*)");
			assertTrue(firewall.contains("10.9.1.11") && firewall.contains("10.9.2.12"), firewall);
		}
	}

	@Test
	void slipsAreCaught() {
		assertEquals(List.of("subnet-without-node", "address-outside-subnet"),
				problems(design("routed", "10.0.2.12", "10.0.3.12")));
		assertEquals(List.of("subnet-without-node"), problems(design("routed", "10.0.2.12", "10.0.1.12")));
		assertEquals(List.of("no-route-to-peer"), problems(design("routed", ", 10.0.2.1 ", " ")));
		assertEquals(List.of("no-route-to-peer"), problems(design("routed", "route 10.9.1.0/24 via 10.9.2.1", "")));
		assertEquals(List.of("bad-value"), problems(design("routed", ", 10.0.2.1 ", ", 10.0.2.1, 10.0.2.2 ")));
		assertTrue(problems(design("routed", ", 10.0.2.1 ", ", 10.0.3.1 ")).contains("gateway-outside-subnet"));
		assertTrue(problems(design("routed", "10.0.2.0/25", "10.0.2.0")).contains("bad-value"));
		assertTrue(problems(design("routed", "10.0.2.0/25", "10.0.0.0/16")).contains("subnets-overlap"));
	}

	@Test
	void aFloatingAddressLeavesItsSubnetOnlyWithAProvidersAgent() {
		assertEquals(List.of("floating-address-across-subnets"),
				problems(with("service web { start ip 10.0.2.50/25 }")));
		assertFalse(problems(with("failover-domain near restricted { member n2 }\n"
				+ "service web in near { start ip 10.0.2.50/25 }")).toString().contains("floating-address"));
		String agent = "start agent overlay { type ocf:heartbeat:gcp-vpc-move-route  option ip 172.16.0.5"
				+ "  start-timeout 180s  stop-timeout 180s }";
		assertEquals(List.of("cloud-token"),
				problems(with("service web { " + agent + " start ip 172.16.0.5/32 { option \"nic\" ens3 } }")
				.replace("el9", "debian12")));
	}

	@Test
	void importFindsTheSubnets(@TempDir Path folder) throws IOException {
		for (String stack : List.of("el9", "debian12")) {
			String bonded = design("routed", "el9", stack, "on nic ens4", "on bond0", "nic ens4\n",
					"nic ens4 in bond0\n nic ens5 in bond0\n", "    fence-device", "    bond bond0\n    fence-device");
			Path source = Files.writeString(folder.resolve(stack + ".cluster"), bonded);
			Path out = folder.resolve(stack);
			Path imported = folder.resolve(stack + "-imported.cluster");
			run("generate", source.toString(), "-o", out.toString());
			run("import", out + "/n1", out + "/n2", "--stack", stack, "-o", imported.toString());
			String text = Files.readString(imported);
			assertEquals(List.of(), problems(text), text);
			assertFalse(text.matches("(?s).*\\b(option|leave-out|raw) .*"), text);
			for (String node : List.of("n1", "n2")) {
				assertEquals(files(plan(bonded), node, INTERFACE_FILES), files(plan(text), node, INTERFACE_FILES));
			}
		}
	}
}
