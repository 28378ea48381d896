package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.act.ReloadFirewall;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.NftRules;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change of the firewall leaves the rules of other programs, and is called harmless only if it closes nothing. */
@StartsPrograms
class FirewallChangeTest {
	private static final String OTHERS = "add table ip nat; add chain ip nat containers; add chain inet filter bans";

	@TempDir
	Path directory;

	@Test
	void aReloadAndARestartKeepWhatOthersHaveAdded() throws IOException {
		Path nft = Tool.file(Designs.root().resolve(".build/oracles/usr/sbin/nft"));
		assumeTrue(Tool.run(directory, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		String file = RecordedCluster.DESIGN.text("node1", ReloadFirewall.NFTABLES);
		Files.writeString(directory.resolve("new"), file);
		Files.writeString(directory.resolve("old"),
				"flush ruleset\n" + file.substring(file.indexOf("\ntable ")).replace("2224", "2225"));
		String stop = RecordedCluster.DESIGN.text("node1", "/etc/systemd/system/nftables.service.d/own-rules.conf")
				.split("\nExecStop=\nExecStop=-/usr/sbin/")[1].strip();
		String[] listings = Tool.run(directory, Map.of(), "PATH=" + nft.getParent() + "\n" + String.join(
				"; nft list ruleset; echo ==\n", "nft -f ./new", "nft -f ./old; nft '" + OTHERS + "'; nft -f ./new",
				stop,
				"nft -f ./new", ""), "unshare", "--net", "sh", "-e").assertOk().output().split("==\n");
		NftRules alone = new NftRules(listings[0]);
		assertTrue(alone.partOf(alone).contains("2224"));
		for (int i = 1; i <= 3; i++) {
			assertTrue(listings[i].contains("chain containers") && listings[i].contains("chain bans"), listings[i]);
			assertEquals(i == 2 ? "" : alone.partOf(alone), new NftRules(listings[i]).partOf(alone));
		}
	}

	@Test
	void thePlanSaysWhoLosesAPort() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("file /etc/nftables.conf", "111, 662, 2049", "111, 662, 2049, 6379");
		assertEquals(List.of("Clients in 192.168.10.0/24 lose access to TCP port 6379 on 192.168.10.50. To keep it, "
				+ "add 'tcp-ports 6379' to files."), cluster.plan(RecordedCluster.DESIGN).plan().warnings());
		assertFalse(cluster.plan(RecordedCluster.DESIGN).plan().isOutage());
	}

	@ParameterizedTest
	@CsvSource({ "el9", "debian12" })
	void closingTheLastPortIsAnOutage(String stack) throws IOException {
		String design = Designs.read("examples/postgresql.cluster").replace("debian12", stack).replace("    silence {",
				"service shop { clients 10.0.0.0/8  PORTS start ip 192.168.10.51/24 { start systemd shop } }\n"
						+ "silence {");
		Path old = Files.writeString(directory.resolve("old.cluster"), design.replace("PORTS", "tcp-ports 81, 82"));
		for (String ports : List.of("", "tcp-ports 81", "tcp-ports 83")) {
			Path next = Files.writeString(directory.resolve("new.cluster"), design.replace("PORTS", ports));
			String procedure = Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out()
					.replaceAll("[>\\s]+", " ");
			assertEquals(ports.isEmpty(), procedure.contains("No port of shop stays open"), procedure);
		}
	}

	private String procedure(String before, String after) throws IOException {
		Path old = Files.writeString(directory.resolve("old.cluster"), before);
		Path next = Files.writeString(directory.resolve("new.cluster"), after);
		return Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out()
				.split("## \\d+ Going back")[0].replaceAll("[>\\s]+", " ");
	}

	private static String nodes(String stack, String... addresses) {
		StringBuilder text = new StringBuilder("cluster c version 1 { stack " + stack
				+ "  network lan 192.0.2.0/24 on nic eno1  fence-device bmc per node agent fence_ipmilan "
				+ "{ username a  password secret b }\n");
		for (int i = 0; i < addresses.length; i++) {
			text.append(("node n%1$d id %1$d { nic eno1  address lan 192.0.2.%2$s  bmc 192.0.2.10%1$d  "
					+ "method bmc { call bmc } }\n").formatted(i + 1, addresses[i]));
		}
		return text + "}";
	}

	@ParameterizedTest
	@CsvSource({ "el9, firewall-cmd --reload", "debian12, nft -f /etc/nftables.conf" })
	void theRulesFollowTheNodesAddresses(String stack, String load) throws IOException {
		String grown = procedure(nodes(stack, "1", "2", "3"), nodes(stack, "1", "2", "3", "4"));
		int admitted = grown.lastIndexOf(load);
		assertTrue(admitted > 0 && admitted < grown.indexOf("pcs host auth"), grown);
		String moved = procedure(nodes(stack, "1", "2", "3"), nodes(stack, "1", "2", "9"));
		int stop = moved.lastIndexOf("Stop the cluster, change it, and start it again");
		assertTrue(moved.indexOf(load) > 0 && moved.indexOf(load) < stop && stop < moved.lastIndexOf(load), moved);
	}

	@ParameterizedTest
	@CsvSource({ "el9, firewall-cmd --reload", "debian12, nft -f /etc/nftables.conf" })
	void noGuestMigratesToANodeThatShutsItsSourceOut(String stack, String load) throws IOException {
		String before = Designs.read("examples/guests.cluster").replaceFirst("stack \\w+", "stack " + stack)
				.replace(" migration ", " ").replace("bridge vbr0 {", "bridge vbr0 migration {");
		String moved = procedure(before, before.replace("192.168.10.1{id}", "192.168.10.2{id}"));
		int stop = moved.lastIndexOf("Stop the cluster, change it, and start it again");
		assertTrue(stop > 0 && moved.lastIndexOf(load) > stop && moved.contains("for live migration"), moved);
	}

	@Test
	void thePlanSaysThatTheSubnetLosesThePortsOfTheNodes() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("file /etc/nftables.conf", "saddr 10.20.0.11 tcp dport 2224",
				"saddr 10.20.0.0/24 tcp dport { 2224, 6379 }");
		ChangePlan plan = cluster.plan(RecordedCluster.DESIGN).plan();
		assertTrue(plan.warnings().getFirst().startsWith("Hosts in 10.20.0.0/24 that are no nodes"));
		assertFalse(plan.isOutage());
		plan = cluster.plan(RecordedCluster.changed("    silence {", "primitive cache redis\nsilence {")).plan();
		assertTrue(plan.isOutage() && plan.summary().contains("interrupts cache"), plan.summary());
	}

	@Test
	void thatNeedsConsent() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("file /etc/nftables.conf", "(?m)^(.*)ip daddr 192.168.10.50 tcp dport",
				"$1ip daddr 192.168.10.51 tcp dport 6379 accept\n$0");
		ChangePlan plan = cluster.plan(RecordedCluster.changed("    silence {",
				"service cache { start ip 192.168.10.51/24 }\nsilence {")).plan();
		assertTrue(plan.isOutage() && plan.summary().contains("interrupts cache"), plan.summary());
	}

	@ParameterizedTest
	@CsvSource({ "el9", "debian12" })
	void soDoesAProcedure(String stack) throws IOException {
		String design = Designs.read("examples/postgresql.cluster").replace("debian12", stack);
		Path old = Files.writeString(directory.resolve("old.cluster"),
				design.replace("clients ", "tcp-ports 6379  clients "));
		Path next = Files.writeString(directory.resolve("new.cluster"), design.replace("0/24\n", "0/23\n"));
		String procedure = Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out()
				.replaceAll("[>\\s]+", " ");
		assertTrue(procedure.contains("lose access to TCP port 6379 on 192.168.10.50. To keep it"), procedure);
		// Only the way back narrows the clients of that port.
		assertTrue(procedure.indexOf("port 5432 on") > procedure.indexOf("## 5 Going back"), procedure);
	}

	/** The file has the old rules too, and what is left of the plan stays within what was approved. */
	@Test
	void anInterruptedChangeGoesOnOrBack() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		Design next = RecordedCluster.changed("clients 192.168.10.0/24", "clients 192.168.0.0/16");
		cluster.editAll("file /etc/nftables.conf", "dport 2224", "dport 2225");
		ChangePlan whole = cluster.plan(next).plan();
		assertEquals(List.of("Open the new ports", "Close the old ports"), firewallSteps(whole));
		for (String node : next.nodeNames()) {
			cluster.answer(node, "before active/etc/nftables.conf",
					cluster.sections(node).get("file /etc/nftables.conf"));
			cluster.answer(node, "file /etc/nftables.conf", next.text(node, ReloadFirewall.NFTABLES) + FileChange.KEPT
					+ "\n" + FirewallRules.INSERT_RULE
					+ "ip saddr 10.20.0.11 tcp dport 2225 accept comment \"pcsd\"\n");
		}
		assertEquals(edits(whole), edits(cluster.plan(next).plan()));
		Step closing = cluster.plan(RecordedCluster.DESIGN).plan().steps().getLast();
		assertTrue(closing.diff().contains("-ip saddr 192.168.0.0/16"), closing.diff());
	}

	private static List<String> firewallSteps(ChangePlan plan) {
		return plan.steps().stream().filter(step -> step.kind() == StepKind.FIREWALL).map(Step::title).toList();
	}

	private static List<Map<String, String>> edits(ChangePlan plan) {
		return plan.steps().stream().map(Step::edits).toList();
	}

	@ParameterizedTest
	@CsvSource({ "'111, 662, 2049', '111, 2049', true", "'111, 662, 2049', '111, 662, 999, 2049', false",
			"'(?s)add table.*?input\\n\\n', 'flush ruleset\\n', true", "dport 22 accept, dport 2222 accept, false" })
	void onlyOpeningIsHarmless(String designed, String found, boolean isHarmless) throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.editAll("file /etc/nftables.conf", designed, found.translateEscapes());
		ChangePlan plan = cluster.plan(RecordedCluster.DESIGN).plan();
		assertTrue(plan.summary().contains(isHarmless ? "interrupts no service" : "not checked"), plan.summary());
		assertEquals(isHarmless, plan.summary().contains("interrupts no service"));
	}
}
