package org.clusterwright.tests.changes;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.changes.RandomSite.Trait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan stops the whole cluster only if no other order of its steps works, and says why. */
class StepOrderTest {
	private static ChangePlan plan(String before, String after) throws IOException {
		return EveryStepLawTest.plan(design(before), design(after), false);
	}

	private static ChangePlan plan(Design before, Design after, ClusterState state) throws IOException {
		return ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before), state, SecretSource.NONE, true, false),
				Optional.empty()).plan();
	}

	private static Design design(String text) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(text);
		return Design.of(parsed).orElseThrow(() -> new AssertionError(parsed.findings()));
	}

	private static List<StepKind> kinds(ChangePlan plan, StepKind... wanted) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().map(Step::kind).filter(List.of(wanted)::contains).distinct().toList();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			debian12   | LAN_SUBNET   | 172.16.5 | n1 would have no network for the address 192.168.10.50
			el9        | LAN_SUBNET   | 172.16.5 | n1 would have no network for the address 192.168.10.50
			ubuntu2404 | LAN_SUBNET   | 172.16.5 | n1 would have no network for the address 192.168.10.50
			debian12   | CLUSTER_VLAN | vlan 20  | corosync on n1 could not reach n2 over link 0
			""")
	void aFullStopHasItsReason(String stack, Trait trait, String value, String reason) throws IOException {
		RandomSite site = new RandomSite(stack, false);
		List<String> notes = plan(site.text(), site.with(trait, value).text()).steps().stream()
				.flatMap(step -> step.notes().stream()).toList();
		assertTrue(notes.contains("The cluster must stop because otherwise " + reason + " for a while."),
				notes::toString);
	}

	/** An apply that was never recorded has left files that are not those of the last design. */
	@ParameterizedTest
	@CsvSource({ "debian12, ''", "el9, ''", "ubuntu2404, ''", "debian12, bridge br1", "el9, bridge br1",
			"ubuntu2404, bridge br1" })
	void theVlanIsThatOfTheNodesFiles(String stack, String bridge) throws IOException {
		String text = new RandomSite(stack, false).with(Trait.CLUSTER_VLAN, "vlan 20").text()
				.replace("eth2 cluster", "eth2 " + bridge + " cluster");
		Design recorded = design(text);
		Design found = design(text.replace("vlan 20", "vlan 21"));
		// Without a survey, only the earlier design tells which of NetworkManager's files are to be removed.
		ChangePlan plan = plan(stack.equals("el9") ? found : recorded, recorded, OfflineState.of(found, recorded));
		assertEquals(List.of(StepKind.RESTART_CLUSTER), kinds(plan, StepKind.RESTART_CLUSTER, StepKind.RESTART_NODE));
	}

	@Test
	void anInterruptedChangeKeepsItsOrder() throws IOException {
		RandomSite site = new RandomSite("debian12", false).with(Trait.QUORUM_DEVICE, "second");
		Design old = design(site.text().replace("host arbiter }", "host 192.168.10.40 }"));
		Design next = design(site.with(Trait.SECOND_SERVICE, "10.40.0").text().replace("host arbiter }",
				"host 10.40.0.40 }"));
		ClusterState state = OfflineState.of(old, next);
		List<SurveyedNode> nodes = new ArrayList<>(state.nodes());
		Map<String, String> answers = new HashMap<>(nodes.getFirst().sections());
		answers.put("marks", Marks.STANDBY);
		nodes.set(0, new SurveyedNode(nodes.getFirst().name(), answers));
		ChangePlan plan = plan(old, next, new ClusterState(nodes, Map.of()));
		assertEquals(List.of(StepKind.RESTART_NODE, StepKind.COROSYNC),
				kinds(plan, StepKind.COROSYNC, StepKind.RESTART_NODE, StepKind.RESTART_CLUSTER));
	}

	@Test
	void aServiceOfFirewalldIsNoRuleAndGoesAfterThoseThatNameIt() throws IOException {
		String path = "/etc/firewalld/services/shop.xml";
		String service = "<service>\n<port port=\"81\" protocol=\"tcp\"/>\n</service>";
		assertEquals(List.of(), new FirewallRules(List.of(service)).permissions());
		RandomSite site = new RandomSite("el9", false).with(Trait.LISTED_PORT, "9100");
		String old = site.text().replace("firewall {",
				"raw " + path + " at file '''\n" + service + "\n'''\nfirewall {");
		List<Step> steps = plan(old, site.with(Trait.LISTED_PORT, "9200").text()).steps();
		assertEquals(List.of("Close the old ports"),
				steps.stream().filter(step -> step.diff().contains(path)).map(Step::title).toList());
	}

	@Test
	void aPortThatClosesBeforeItsServersRestartIsAnOutage() throws IOException {
		String old = new RandomSite("debian12", false).text().replace("service web", """
				raw /etc/systemd/system/api.service at file "[Service]\\nExecStart=/usr/bin/api 8081"
				service api { tcp-ports 8081  start ip 192.168.10.61/24 { start systemd api } }
				service web""");
		assertTrue(plan(old, old.replace("8081", "8080")).isOutage());
		String both = old.replace("api 8081", "api 8080").replace("ports 8081", "ports 8080, 8081");
		assertFalse(plan(old, both).isOutage());
	}

	@Test
	void guestsReachNoKeptPort() throws IOException {
		RandomSite site = new RandomSite("debian12", true).with(Trait.LISTED_PORT, "9100");
		String network = "network guests unnumbered on nic eth4 bridge br9\nfirewall {";
		List<String> lines = plan(site.text().replace("firewall {", network),
				site.with(Trait.LISTED_PORT, "9200").text().replace("firewall {", network)).steps().getFirst().actions()
				.stream().flatMap(action -> action.commandLines().stream())
				.filter(line -> line.contains(FirewallRules.INSERT_RULE))
				.map(line -> line.split(" input ")[1]).toList();
		assertHas(String.join("\n", lines).replaceAll("(?m)(accept|drop).*", "$1"),
				"tcp dport 9100 accept\niifname \"br9\" drop\nct state established,related accept");
	}

	@ParameterizedTest
	@CsvSource({ "BOND, 30s", "LAN_ADDRESSES, 2", "MANAGEMENT_SUBNET, 10.30.0", "SECOND_SERVICE, 10.40.0",
			"SECOND_LINK, lan", "QUORUM_DEVICE, routed", "FLOATING_ADDRESS, 51" })
	void theseComeAndGoWithoutOne(Trait trait, String value) throws IOException {
		for (String stack : List.of("debian12", "el9", "ubuntu2404")) {
			RandomSite site = new RandomSite(stack, false);
			List<String> designs = List.of(site.text(), site.with(trait, value).text());
			assertEquals(List.of(), kinds(plan(designs.get(0), designs.get(1)), StepKind.RESTART_CLUSTER), stack);
			assertEquals(List.of(), kinds(plan(designs.get(1), designs.get(0)), StepKind.RESTART_CLUSTER), stack);
		}
	}

	@Test
	void aNetworkGoesAfterItsService() throws IOException {
		RandomSite site = new RandomSite("debian12", false);
		String without = site.text();
		assertEquals(List.of(StepKind.RESOURCES, StepKind.RESTART_NODE),
				kinds(plan(site.with(Trait.SECOND_SERVICE, "10.40.0").text(), without), StepKind.RESOURCES,
						StepKind.RESTART_NODE, StepKind.RESTART_CLUSTER));
	}

	@Test
	void aQuorumDeviceMovesAfterItsNetworkHasCome() throws IOException {
		RandomSite site = new RandomSite("debian12", false).with(Trait.QUORUM_DEVICE, "second");
		String old = site.text().replace("host arbiter }", "host 192.168.10.40 }");
		String next = site.with(Trait.SECOND_SERVICE, "10.40.0").text().replace("host arbiter }", "host 10.40.0.40 }");
		assertEquals(List.of(StepKind.RESTART_NODE, StepKind.COROSYNC),
				kinds(plan(old, next), StepKind.COROSYNC, StepKind.RESTART_NODE, StepKind.RESTART_CLUSTER));
	}

	@Test
	void aFenceDeviceKeepsItsNameUntilTheCibHasAnother() throws IOException {
		String old = Designs.read("examples/nfs.cluster");
		ChangePlan plan = plan(old, old.replace("pdu1", "left"));
		assertFalse(plan.isOutage());
		assertEquals(List.of("Install /etc/hosts", "Change the cluster's resources",
				"Remove the old names from /etc/hosts"), plan.steps().stream().map(Step::title).toList());
		assertTrue(plan.steps().getFirst().actions().stream().flatMap(action -> action.commandLines().stream())
				.anyMatch(line -> line.matches("echo '10.20.0.201 pdu1.*' >> /etc/hosts")));
	}

	/** A new node needs the new /etc/hosts before the stop, but after a boot corosync would look elsewhere. */
	@Test
	void whatNoOrderCanDoIsRefused() throws IOException {
		RandomSite site = new RandomSite("debian12", false).with(Trait.COROSYNC_NAMES, "yes");
		String old = site.text();
		String next = site.with(Trait.NODES, "3").text().replace("cluster { addr", "cluster { suffix old  addr")
				.replace("replication  { addr", "replication { suffix beat  addr");
		List<String> obstacles = plan(old, next).obstacles();
		assertTrue(obstacles.toString().contains("In every order of this change's steps, corosync on n1 could not"),
				obstacles::toString);
	}

	@ParameterizedTest
	@ValueSource(strings = { "tcp dport {\n25, 26\n} accept", "ip saddr 10.0.0.1 \\\ntcp dport 25 accept",
			"ip saddr 10.0.0.1 drop\ntcp dport 25 accept", "ip saddr @friends tcp dport 25 accept",
			"}\nchain output {\ntcp dport 25 accept", "# tcp dport 25 accept" })
	void noRuleIsKeptOutOfItsContext(String rules) {
		FirewallRules old = new FirewallRules(List.of("table inet filter {\nchain input {\n"
				+ "type filter hook input priority filter; policy drop;\n"
				+ "iifname \"br0\" drop comment \"guests only\"\ntcp dport 80 accept\n" + rules + "\n}\n}\n"));
		assertEquals(List.of("tcp dport 80 accept"), old.permissions());
	}
}
