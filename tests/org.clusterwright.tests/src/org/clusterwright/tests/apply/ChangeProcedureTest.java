package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.core.document.TerminalText;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.status.Concern;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.status.RecordedMachines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps from one design to another, and their effects, without a cluster to ask. */
class ChangeProcedureTest {
	private static final String DESIGN = LivePlanTest.DESIGN;
	private static final String THIRD = "node three id 3 { nic eno1  bmc 192.168.10.113  method bmc { call bmc } "
			+ "}\nservice web";
	private static final String LINK = "network ring 10.1.0.0/24 on nic eno2 ring1\nfence-device";

	private static ChangePlan plan(String before, String after) throws IOException {
		Design earlier = SimulatedCluster.design(before);
		Design design = SimulatedCluster.design(after);
		return Answers.offline(earlier, design);
	}

	private static List<String> steps(String before, String after) throws IOException {
		ChangePlan plan = plan(before, after);
		assertEquals(List.of(), plan.obstacles());
		return plan.steps().stream().map(step -> step.title() + ": " + step.effectText()).toList();
	}

	private static String with(String statement) {
		return edited(DESIGN, "stack debian12", "stack debian12\n" + statement);
	}

	@Test
	void beforeANodeIsEmptiedTheOtherIsAskedWhetherItCouldStartTheServices() throws IOException {
		String changed = edited(DESIGN, "on nic eno1 cluster {", "on nic eno1 cluster { mtu 1400 ");
		String text = TerminalText.of(Answers.procedure(plan(DESIGN, changed), SimulatedCluster.design(DESIGN),
				SimulatedCluster.design(changed)).blocks()).replaceAll("\\s+", " ");
		assertTrue(text.matches(".*On two: sh ready.sh .*--node one\\S* --name standby --update on "
				+ ".*On one: sh ready.sh .*--node two\\S* --name standby --update on .*"), text);
	}

	@ParameterizedTest
	@ValueSource(strings = {"apache", "custom", "drbd-quorum", "gfs2", "guests", "mariadb", "nfs", "postgresql",
			"qnetd",
		"an-clusterA", "three-nodes"})
	void noExampleDiffersFromItself(String name) throws IOException {
		String text = Designs.read("examples/" + name + ".cluster");
		assertEquals(List.of(), steps(text, text));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			totem { token 5s }              | RELOAD
			totem { consensus 9s }          | RELOAD
			totem { netmtu 1400 }           | FULL_STOP
			votequorum { wait-for-all no }  | FULL_STOP
			""")
	void corosyncReloadsOnlyWhatItReadsAgain(String statement, Effect effect) throws IOException {
		assertEquals(effect, plan(DESIGN, with(statement)).effect());
		assertEquals(effect, plan(with(statement), DESIGN).effect());
	}

	@ParameterizedTest
	@ValueSource(strings = {"wait-for-all yes", "last-man-standing no", "auto-tie-breaker no"})
	void writingOutWhatCorosyncDoesAnywayStopsNothing(String setting) throws IOException {
		String written = with("votequorum { " + setting + " }");
		assertEquals(Effect.NONE, plan(DESIGN, written).effect());
		assertEquals(Effect.NONE, plan(written, DESIGN).effect());
	}

	@Test
	void waitForAllComesAndGoesWithTwoNodesWithoutAStop() throws IOException {
		String two = with("votequorum { wait-for-all yes }");
		String three = edited(DESIGN, "service web", THIRD);
		ChangePlan growing = plan(two, three);
		assertFalse(growing.isOutage());
		assertTrue(growing.notes().getFirst().startsWith("On one and two, corosync keeps wait_for_all"));
		assertFalse(plan(three, two).isOutage());
		assertEquals(List.of(), plan(DESIGN, three).notes());
		assertTrue(plan(three, edited(two, "service web", THIRD)).isOutage());
		assertTrue(plan(edited(two, "service web", THIRD), three).isOutage());
	}

	@Test
	void aLinksAddressNeedsAFullStop() throws IOException {
		ChangePlan plan = plan(DESIGN, edited(DESIGN, "10.1{id}", "10.2{id}"));
		assertEquals(Effect.FULL_STOP, plan.effect());
		assertEquals(List.of("mail", "web"), plan.services());
	}

	@Test
	void aNewLinkComesAfterItsNetworkAndGoesBeforeIt() throws IOException {
		String linked = edited(edited(DESIGN, "{ nic eno1", "{ nic eno1  nic eno2"), "fence-device", LINK);
		List<String> rolling = Stream.of("one", "two")
				.map(node -> "Take " + node + " out, change it, and bring it back: one node at a time; services move; "
						+ "reboots " + node)
				.toList();
		List<String> added = steps(DESIGN, linked);
		assertEquals(rolling, added.subList(added.size() - 3, added.size() - 1));
		assertEquals("Reload corosync: reload", added.getLast());
		List<String> removed = steps(linked, DESIGN);
		assertEquals(List.of("Reload corosync: reload", rolling.get(0), rolling.get(1),
				"Close the old ports: reload; not fully checked", "Remove the old names from /etc/hosts: not checked"),
				removed.subList(removed.size() - 5, removed.size()));
	}

	@Test
	void aNodeJoinsUnderMaintenanceModeAfterTheReload() throws IOException {
		List<Step> steps = plan(DESIGN, edited(DESIGN, "service web", THIRD)).steps();
		assertTrue(steps.getLast().notes().contains("This turns maintenance mode off again."));
		List<String> titles = steps.stream().map(Step::title).toList();
		assertEquals(List.of("Install packages", "Set up three", "Copy /etc/corosync/authkey", "Install files",
				"Reload the firewall", "Authenticate pcs", "Turn on maintenance mode", "Reload corosync",
				"Start the cluster on three", "Change the cluster's resources"), titles);
	}

	@Test
	void statusKnowsTheNodeOfAStep() throws IOException {
		String larger = edited(DESIGN, "service web", THIRD);
		String linked = edited(edited(DESIGN, "{ nic eno1", "{ nic eno1  nic eno2"), "fence-device", LINK);
		List<Step> steps = Stream.of(plan(DESIGN, larger), plan(larger, DESIGN), plan(DESIGN, linked))
				.flatMap(plan -> plan.steps().stream()).filter(step -> step.title().matches(".*(three|two).*"))
				.toList();
		assertEquals(5, steps.size());
		for (Step step : steps) {
			List<String> nodes = step.nodes().stream().map(node -> node.replaceAll("three|two", "node2")).toList();
			String entry = new JournalEntry(JournalEntry.FORMAT_VERSION, 1, "root", "", "", JournalEntry.UNFINISHED, 1,
					0, "", "", List.of(new JournalEntry.StepRecord("", "none", List.of(), false, step.kind().id(),
							nodes, List.of()))).json();
			assertTrue(new RecordedMachines("move", "end", "node1", "node2").stopped("node2")
					.applying("locked\nactive\n" + entry).status().judgements().stream()
					.noneMatch(judgement -> judgement.concern() == Concern.NOT_MEMBER), step.title());
		}
	}

	@Test
	void aNodeLeavesBeforeTheReloadAndIsForgottenAfterIt() throws IOException {
		List<String> titles = plan(edited(DESIGN, "service web", THIRD), DESIGN).steps().stream().map(Step::title)
				.toList();
		assertEquals(List.of("Take three out of the cluster for good", "Reload corosync",
				"Make Pacemaker forget three.example.com", "Change the cluster's resources", "Close the old ports",
				"Remove the old names from /etc/hosts"), titles);
	}

	@Test
	void twoNodesAtOnceOrAnotherIdAreRefused() throws IOException {
		String four = edited(DESIGN, "service web",
				"node four id 4 { nic eno1  bmc 192.168.10.114  method bmc { call bmc } }\n"
				+ THIRD);
		assertTrue(obstacles(() -> plan(DESIGN, four)).getFirst().startsWith("Add or remove one node at a time"));
		assertTrue(obstacles(() -> plan(DESIGN, edited(DESIGN, "two id 2", "two id 5"))).getFirst()
				.startsWith("two has the ID 2"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"el9", "debian12"})
	void theDrbdPortOfARemovedGuestClosesLast(String stack) throws IOException {
		String guests = Designs.read("examples/guests.cluster").replaceFirst("stack \\w+", "stack " + stack);
		EditResult.Edited removal = (EditResult.Edited) GuidedEdit.edit(Designs.LANGUAGE, guests,
				new Decisions(Map.of()),
				(root, decisions) -> Removal.remove(Statements.all(root, Guest.class).getLast(), decisions));
		List<String> steps = steps(guests, Replacement.apply(guests, removal.replacements()));
		assertEquals(List.of("Close the old ports: reload; not fully checked"),
				steps.stream().filter(step -> step.contains("ports") || step.contains("firewall")).toList());
	}

	@Test
	void portsOpenFirstAndCloseLast() throws IOException {
		String nfs = Designs.read("testdata/machines/nfs.cluster");
		List<String> steps = steps(nfs, edited(nfs, "clients 192.168.10.0/24", "clients 192.168.10.0/25"));
		assertEquals(List.of("Open the new ports: reload", "Close the old ports: reload; not fully checked"), steps);
	}

	@Test
	void runbookAndExportWriteTheProcedure(@TempDir Path directory) throws IOException {
		String old = Files.writeString(directory.resolve("old.cluster"), DESIGN).toString();
		String next = Files.writeString(directory.resolve("new.cluster"), edited(with("totem { token 5s }"), "51/24 {",
				"51/24 { iflabel www "))
				.toString();
		Cli runbook = Cli.run("runbook", next, "--since", old);
		assertEquals(0, runbook.exit(), runbook.err());
		List<Integer> places = Stream.of("This change to shop interrupts web.",
				"sh install.sh --live --only /etc/corosync/",
				"corosync-cfgtool -R", "runtime.config.totem.token", "sh steps/60-load-cib.sh --replace")
				.map(runbook.out()::indexOf).toList();
		assertTrue(places.getFirst() > 0 && places.equals(places.stream().sorted().toList()), runbook.out());
		Path site = directory.resolve("site");
		assertEquals(0, Cli.run("export", next, "--since", old, "--format", "dir", "-o", site.toString()).exit());
		assertEquals(runbook.out(), Files.readString(site.resolve("two/change.md")));

		Files.writeString(Path.of(next), edited(DESIGN, "debian12", "debian13"));
		assertTrue(Cli.run("runbook", next, "--since", old).out().contains("apt-mark showhold"));
		Files.writeString(Path.of(next), edited(DESIGN, "debian12", "ubuntu2404"));
		Cli refused = Cli.run("runbook", next, "--since", old);
		assertEquals(List.of(1, ""), List.of(refused.exit(), refused.out()));
		assertTrue(refused.err().contains("Otherwise reinstall the machine"), refused.err());
	}

	@Test
	void onlyAnErrorThatTheEarlierDesignLacksIsRefused(@TempDir Path directory) throws IOException {
		String imported = with("manages resources");
		String unfenced = edited(imported, "service web", "property stonith-enabled=false\nservice web");
		String sound = Files.writeString(directory.resolve("sound.cluster"), imported).toString();
		String old = Files.writeString(directory.resolve("old.cluster"), unfenced).toString();
		String next = Files.writeString(directory.resolve("new.cluster"), edited(unfenced, "60/24", "61/24"))
				.toString();
		String site = directory.resolve("site").toString();
		Cli.run("runbook", next, "--since", sound).assertExit(1);
		Cli.run("export", next, "--since", sound, "-o", site).assertExit(1);
		Cli.run("export", next, "-o", site).assertExit(1);
		assertFalse(Files.exists(Path.of(site)));
		Cli.run("runbook", next, "--since", old).assertExit(0);
		Cli.run("export", next, "--since", old, "-o", site).assertExit(0);
	}

	@Test
	void aQuorumDeviceComesAndGoesBesideDisklessSbdInAFullStop() throws IOException {
		String sbd = "sbd { watchdog /dev/watchdog }";
		List<String> designs = List.of(with(sbd), with(sbd + " qdevice { host 192.168.10.40 }"));
		for (List<String> change : List.of(designs, designs.reversed())) {
			ChangePlan plan = plan(change.getFirst(), change.getLast());
			assertEquals(List.of(), plan.obstacles());
			assertEquals(Effect.FULL_STOP, plan.effect());
		}
	}
}
