package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.Refusals.refusedProposal;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.offline.EditPreview;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans against a running cluster, with the effects that the real crm_simulate gives. */
@StartsPrograms
class LivePlanTest {
	/** Without DRBD, whose state only real nodes can give. */
	static final String DESIGN = """
			cluster shop version 3 {
			    stack debian12
			    domain example.com
			    network lan 192.168.10.0/24 on nic eno1 cluster { addresses "192.168.10.1{id}" }
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			    node one id 1 { nic eno1  bmc 192.168.10.111  method bmc { call bmc delay 15s } }
			    node two id 2 { nic eno1  bmc 192.168.10.112  method bmc { call bmc } }
			    service web {
			        start ip 192.168.10.50/24 { start ip 192.168.10.51/24 { start ip 192.168.10.52/24 } }
			    }
			    service mail { start ip 192.168.10.60/24 }
			}
			""";
	private static final String RESTARTING = edited(DESIGN, "51/24 {", "51/24 { iflabel www ");

	@TempDir
	Path directory;
	private SimulatedCluster cluster;

	@BeforeEach
	void start() throws IOException {
		cluster = new SimulatedCluster(DESIGN, directory);
	}

	private static List<String> interrupted(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().flatMap(step -> step.changes().stream()).filter(ResourceChange::interrupts)
				.map(change -> change.kind().word() + " " + change.resource()).sorted().toList();
	}

	private static String estimate(String before, String after) {
		return EditPreview.of(Designs.LANGUAGE, before, after).getFirst();
	}

	private static CibElement node(CibElement configuration, String id) {
		return configuration.section("nodes").byId().get(id);
	}

	@Test
	void anUnchangedDesignHasNoStepsAndNeedsNoSecrets() throws IOException {
		assertEquals(new ChangePlan("shop", List.of()), cluster.plan(DESIGN)
				.plan());
	}

	@Test
	void anImportedCopyOfTheDesignHasNoSteps() throws IOException {
		String imported = edited(DESIGN, "version 3 {", "version 41 { configure cib { crm_feature_set 3.16.1 }");
		assertEquals(List.of(), cluster.plan(imported).plan().steps());
	}

	@Test
	void aParameterRestartsItsResourceAndThoseAfterIt() throws IOException {
		ChangePlan plan = cluster.plan(RESTARTING).plan();
		assertEquals(List.of("restart ip-192.168.10.51", "restart ip-192.168.10.52"), interrupted(plan));
		assertEquals("This change to shop interrupts web.", plan.summary());
		assertEquals(List.of(9), plan.steps().getLast().lines().stream().map(Step.DesignLine::number).toList());
		assertFalse(plan.isOutage());
	}

	@Test
	void aMemberThatIsRemovedStopsBeforeItIsDeletedAndSoRestartsThoseAfterIt() throws IOException {
		String text = edited(DESIGN, "start ip 192.168.10.51/24 { start ip 192.168.10.52/24 }",
				"start ip 192.168.10.52/24");
		assertEquals(List.of("restart ip-192.168.10.52", "stop ip-192.168.10.51"),
				interrupted(cluster.plan(text).plan()));
	}

	@Test
	void aMemberThatIsAppendedInterruptsNothing() throws IOException {
		ChangePlan plan = cluster.plan(edited(DESIGN, "52/24", "52/24 { start ip 192.168.10.53/24 }")).plan();
		assertEquals(List.of(), interrupted(plan));
		assertTrue(plan.steps().getLast().changes().stream()
				.anyMatch(c -> c.text().startsWith("start ip-192.168.10.53 on ")));
	}

	@Test
	void aNewPasswordRestartsOnlyTheDevicesAndIsShownNowhere() throws IOException {
		Proposal proposal = cluster.plan(DESIGN, _ -> Optional.of("n3w-value"));
		Step step = proposal.plan().steps().getLast();
		assertEquals(Effect.RELOAD, step.effect());
		assertEquals(List.of("bmc_one", "bmc_two"), step.changes().stream().map(ResourceChange::resource).toList());
		assertTrue(step.diff().contains("name=\"password\" value=\"(changed)\""), step.diff());
		String file = SavedPlan.of(proposal, Place.SITE, Optional.empty()).json();
		assertFalse(file.contains("n3w-value") || file.contains("s3cr3t"), file);
	}

	@Test
	void aPasswordThatTheDesignWritesOutStaysOutOfThePlanFile() throws IOException {
		Proposal proposal = cluster.plan(edited(DESIGN, "password secret bmc", "password \"0pen sesame\""));
		SavedPlan saved = SavedPlan.of(proposal, Place.SITE, Optional.empty());
		assertFalse(saved.json().contains("sesame"), saved.json());
		assertEquals(saved.design(), SimulatedCluster.design(saved.design()).textWithoutPasswords());
	}

	@Test
	void aSecretWithAnotherNameNeedsItsValue() throws IOException {
		assertEquals(List.of("other"), cluster.plan(edited(DESIGN, "secret bmc", "secret other")).plan().secrets());
	}

	@Test
	void whatOperatorsHaveSetIsKeptAndListed() throws IOException {
		cluster.operate(configuration -> {
			node(configuration, "2").setPair("instance_attributes", "standby", "on");
			configuration.byId().get("mail").setPair("meta_attributes", "target-role", "Stopped");
			configuration.section("constraints").add(new CibElement("rsc_location").set("id", "cli-ban-web-on-two")
					.set("rsc", "web").set("node", "two.example.com").set("score", "-INFINITY"));
		});
		assertEquals(List.of(), cluster.plan(DESIGN).plan().steps());
		ChangePlan plan = cluster.plan(RESTARTING).plan();
		assertEquals(List.of("two.example.com is in standby", "mail is disabled (target-role=Stopped)",
				"web is banned from two.example.com (cli-ban-web-on-two)"), plan.holds().stream().map(Hold::sentence)
				.toList());
		assertEquals(List.of("restart ip-192.168.10.51", "restart ip-192.168.10.52"), interrupted(plan));
	}

	@Test
	void aServiceThatTheLastDesignDisabledStartsWhenTheDesignNoLongerDoes() throws IOException {
		cluster = new SimulatedCluster(edited(DESIGN, "service mail {", "service mail { autostart no "), directory);
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertEquals(List.of(), plan.holds());
		assertEquals(List.of(ResourceChange.Kind.START), plan.steps().getLast().changes().stream()
				.map(ResourceChange::kind).toList());
	}

	@Test
	void aServiceThatTheDesignNowDisablesStopsAlthoughAnOperatorOnceStartedIt() throws IOException {
		cluster.operate(c -> c.byId().get("mail").setPair("meta_attributes", "target-role", "Started"));
		ChangePlan plan = cluster.plan(edited(DESIGN, "service mail {", "service mail { autostart no ")).plan();
		assertEquals(List.of("stop ip-192.168.10.60"), interrupted(plan));
		assertFalse(plan.isOutage());
	}

	@Test
	void noNodeIsTakenOutIfThatCostsQuorum() throws IOException {
		String text = edited(DESIGN, "cluster { addresses", "cluster { mtu 9000  addresses");
		assertEquals(Effect.ONE_NODE_AT_A_TIME, cluster.plan(text).plan().effect());
		String quorum = "Expected votes:   2\nTotal votes:      2\nQuorum:           2\n"
				+ "         2          1 two.example.com\n         1          1 one.example.com (local)\n";
		cluster.answer("one", "quorum", quorum);
		assertRefused(() -> cluster.plan(text), "would lose quorum");
	}

	@Test
	void maintenanceModeOnlyPutsARestartOff() throws IOException {
		cluster.operate(c -> c.section("crm_config").setPair("cluster_property_set", "maintenance-mode", "true"));
		ChangePlan plan = cluster.plan(RESTARTING).plan();
		assertEquals(List.of(), interrupted(plan));
		assertTrue(plan.steps().getLast().notes().getFirst().endsWith("Pacemaker will interrupt web."));
		assertRefused(() -> cluster.plan(edited(DESIGN, "service mail { start ip 192.168.10.60/24 }", "")),
				"would not stop");
	}

	@Test
	void aServiceThatIsLeftWithoutANodeIsAnOutage() throws IOException {
		cluster.operate(configuration -> node(configuration, "2").setPair("instance_attributes", "standby", "on"));
		ChangePlan plan = cluster.plan(edited(DESIGN, "service mail {",
				"failover-domain second restricted { member two }\nservice mail in second {")).plan();
		assertEquals(List.of("stop ip-192.168.10.60"), interrupted(plan));
		assertTrue(plan.isOutage());
	}

	@Test
	void aClusterThatHasNotSettledIsRefused() throws IOException {
		cluster.edit(configuration -> node(configuration, "1").setPair("instance_attributes", "standby", "on"));
		Proposal proposal = refusedProposal(() -> cluster.plan(RESTARTING));
		assertTrue(proposal.plan().obstacles().toString().contains("has not settled"));
		assertTrue(proposal.result().isSettling());
	}

	@Test
	void theWrongMachineClusterSystemOrVersionIsRefused() throws IOException {
		assertRefused(() -> cluster.plan(edited(DESIGN, "version 3", "version 2")), "The nodes have version 3");
		assertRefused(() -> cluster.plan(edited(DESIGN, "cluster shop", "cluster mall")),
				"belongs to the cluster shop");
		assertRefused(() -> cluster.plan(edited(DESIGN, "debian12", "debian13")), "apply FILE --upgrade");
		cluster.answer("two", "facts", "uname one.example.com");
		assertRefused(() -> cluster.plan(DESIGN), "answers for two is one.example.com");
	}

	@Test
	void aRuleThatWasAddedByHandIsPutBackAndTablesOfOtherProgramsAreNoChange() throws IOException {
		String own = "table inet filter {\n\tchain input {\n\t\ttcp dport 22 accept\n\t}\n}\n";
		cluster.answer("two", "firewall-file", own);
		cluster.answer("two", "firewall", "table ip nat {\n}\n" + own);
		assertEquals(List.of(), cluster.plan(DESIGN).plan().steps());
		cluster.answer("two", "firewall", edited(own, "accept\n", "accept\n\t\ttcp dport 23 accept\n"));
		assertEquals("--- the running firewall of two\n-tcp dport 23 accept\n",
				cluster.plan(DESIGN).plan().steps().getLast().diff());
	}

	@Test
	void whatIsSkippedIsLeftAndNamed() throws IOException {
		cluster.answer("two", "packages", "");
		cluster.answer("two", "storage", "");
		assertRefused(() -> cluster.plan(DESIGN), "The storage of two is not known");
		cluster.answer("two", "skipped", "storage\n");
		assertTrue(cluster.plan(DESIGN).plan().steps().stream().anyMatch(s -> s.title().equals("Install packages")));
		cluster.answer("two", "skipped", "storage\npackages\n");
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertEquals(List.of(), plan.steps());
		assertEquals(2, plan.notes().stream().filter(note -> note.startsWith("Not checked")).count());
	}

	@Test
	void aStoppedNodeIsRefusedUnlessAnApplyStoppedIt() throws IOException {
		cluster.answer("two", "processes", "");
		assertRefused(() -> cluster.plan(RESTARTING), "not running on two");
		cluster.answer("two", "marks", Marks.OUT + "\n" + Marks.STANDBY);
		cluster.operate(configuration -> node(configuration, "2").setPair("instance_attributes", "standby", "on"));
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertEquals(List.of(), plan.obstacles());
		assertEquals(List.of(), plan.holds());
		assertEquals("Bring two back", plan.steps().getLast().title());
	}

	@Test
	void aClusterThatHasNoQuorumWithoutTheNodeThatIsOutIsStartedAgain() throws IOException {
		cluster.answer("two", "marks", Marks.OUT + "\n" + Marks.STANDBY);
		cluster.answer("two", "processes", "");
		cluster.answer("one", "quorum", "Nodes:            1\nQuorate:          No\n");
		cluster.operate(configuration -> configuration.parent().set("have-quorum", "0"));
		ChangePlan plan = cluster.plan(DESIGN).plan();
		assertEquals(List.of(), plan.obstacles());
		assertEquals(Effect.FULL_STOP, plan.effect());
	}

	@Test
	void aFileThatWasInstalledButNeverReloadedIsStillAChange() throws IOException {
		String text = edited(DESIGN, "stack debian12", "stack debian12  totem { token 5s }");
		for (String node : List.of("one", "two")) {
			cluster.answer(node, "file " + CmapSettings.PATH, SimulatedCluster.design(text)
					.text(node, CmapSettings.PATH));
			cluster.answer(node, "before active" + CmapSettings.PATH,
					SimulatedCluster.design(DESIGN).text(node, CmapSettings.PATH));
		}
		Step step = cluster.plan(text).plan().steps().getLast();
		assertEquals("Reload corosync", step.title());
		assertTrue(step.diff().contains("+    token: 5000"), step.diff());
	}

	@Test
	void aSavedPlanSaysWhereTheClusterHasChanged() throws IOException {
		Path file = directory.resolve("plan");
		Files.writeString(file, SavedPlan.of(cluster.plan(RESTARTING), Place.SITE, Optional.empty()).json()
				.replace("\n", "\r\n"), StandardCharsets.UTF_16);
		SavedPlan saved = SavedPlan.read(file).orElseThrow();
		saved.check(cluster.plan(saved.design()));
		cluster.operate(configuration -> configuration.byId().get("mail").setPair("meta_attributes", "priority", "3"));
		cluster.answer("two", "file /etc/hosts", "127.0.0.1 localhost\n");
		assertEquals("the cluster has changed since the plan was made: /etc/hosts on two; group mail in the CIB. Plan "
				+ "again",
				assertThrows(Refusal.class, () -> saved.check(cluster.plan(saved.design()))).getMessage());
	}

	@Test
	void aPlanFileThatIsCutOffOrNewerIsNamedAsSuch() throws IOException {
		String json = SavedPlan.of(cluster.plan(DESIGN), Place.SITE, Optional.empty()).json();
		Path file = Files.writeString(directory.resolve("plan"), json.substring(0, json.length() / 2));
		assertTrue(assertThrows(IOException.class, () -> SavedPlan.read(file)).getMessage()
				.contains("not a whole plan"));
		Files.writeString(file, edited(json, "\"formatVersion\": 1", "\"formatVersion\": 2"));
		assertTrue(assertThrows(IOException.class, () -> SavedPlan.read(file)).getMessage().contains("newer"));
	}

	@Test
	void theEstimateForANewNodeAndServiceAgreesWithThePlan() throws IOException {
		String more = edited(DESIGN, "service mail", """
				node three id 3 { nic eno1  bmc 192.168.10.113  method bmc { call bmc } }
				service www { start ip 192.168.10.70/24 { start ip 192.168.10.71/24 } }
				service mail""");
		String adds = ", reboots three and starts www.";
		assertEquals("This change to shop interrupts no service" + adds, cluster.plan(more).plan().summary());
		assertEquals("This change to shop interrupts no service" + adds, estimate(DESIGN, more));
		UnaryOperator<String> loose = text -> edited(text, "service mail {", "service mail { stickiness 0 ");
		assertEquals("This change to shop may restart services" + adds,
				estimate(loose.apply(DESIGN), loose.apply(more)));
		assertEquals("This change to shop may restart services" + adds, estimate(DESIGN, edited(more, "service mail",
				"failover-domain new restricted { member three } service mail in new")));
	}

	@Test
	void aPracticeClusterAsksForTheMacsThatNameTheNicsOfAllNodes() throws IOException {
		String named = DESIGN.replace("eno1  bmc 192.168.10.111", "eth0 mac 00:00:5E:00:53:01  bmc 192.168.10.111")
				.replace("eno1  bmc", "eth0 mac 00:00:5E:00:53:02  bmc").replace("eno1", "eth0");
		assertRefused(() -> new SimulatedCluster(named, directory).planWithoutStorage(edited(named, "service mail",
				"node three id 3 { nic eth0  bmc 192.168.10.113  method bmc { call bmc } } service mail")),
				"Enter the MAC addresses of three first.");
	}

	@Test
	void aCloneGoesOnWhileItsNodesAreTakenOutInTurn(@TempDir Path other) throws IOException {
		String before = edited(DESIGN, "service mail", "service base per node { start Dummy agent1 }\nservice mail");
		ChangePlan plan = new SimulatedCluster(before, other)
				.plan(edited(before, "cluster { addresses", "cluster { gateway 192.168.10.1  addresses")).plan();
		assertEquals(2, plan.steps().stream().filter(step -> step.kind() == StepKind.RESTART_NODE).count());
		assertEquals(List.of("mail", "web"), plan.services().stream().sorted().toList());
		assertFalse(plan.isOutage());
		assertTrue(estimate(before, DESIGN).contains("base-clone"));
	}
}
