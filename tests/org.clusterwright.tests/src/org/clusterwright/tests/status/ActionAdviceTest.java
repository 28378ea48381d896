package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.Request;
import org.clusterwright.cli.Main;
import org.clusterwright.status.ActionAdvice;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusCause;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actions that status names. */
class ActionAdviceTest {
	private static final ClusterStatus PACEMAKER = healthy().status();
	private static final ClusterStatus CMAN = Recorded.status("2-fencing", "an-node02");

	private static RecordedMachines healthy() {
		return new RecordedMachines("move", "end", "node1", "node2");
	}

	/** For every problem that there is. */
	private static List<AdvisedAction> all(ClusterStatus status, String service) {
		ActionAdvice advice = new ActionAdvice(status);
		Map<String, String> words = Map.of("node", "node2", "planned", "node1", "service", service, "resource",
				service, "replica", "r0", "device", "pdu1", "job", "update node1 --command COMMAND");
		return Stream.concat(Stream.of(Concern.values()).map(concern -> advice.of(concern, words)),
				Stream.of(FailoverObstacle.values()).map(obstacle -> advice.of(obstacle, words)))
				.flatMap(List::stream).toList();
	}

	private static List<String> commands(List<AdvisedAction> actions) {
		return actions.stream().map(AdvisedAction::command).distinct().toList();
	}

	/** The words are checked before the design is read. */
	private static boolean parses(String command, Path home) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		String file = home.resolve("missing.cluster").toString();
		Main.run(Stream.of(command.split(" ")).skip(1).map(word -> word.equals("FILE") ? file : word)
				.toArray(String[]::new), InputStream.nullInputStream(), out, out, Map.of("HOME", home.toString()));
		return out.toString(StandardCharsets.UTF_8).contains("missing.cluster");
	}

	@Test
	void everyNamedActionIsARealOne(@TempDir Path home) {
		assertFalse(parses("clusterwright operate FILE unstandby", home));
		assertFalse(parses("clusterwright operate FILE unban files", home));
		Stream.of(all(PACEMAKER, "files"), all(CMAN, "vm1")).flatMap(actions -> commands(actions).stream()).distinct()
				.forEach(command -> assertTrue(parses(command, home), command));
	}

	@Test
	void aButtonAsksForWhatTheCommandDoes() {
		for (AdvisedAction action : all(PACEMAKER, "files")) {
			assertEquals(action.verb().equals("operate"), Request.of(action).isPresent(), action.command());
			Request.of(action).ifPresent(request -> assertEquals(action.command().replaceFirst(" --.*", ""),
					String.join(" ", "clusterwright operate FILE", request.kind().word(), request.subject(),
							request.node()).replaceAll(" +", " ").strip()));
			assertTrue(action.isLastResort() || !action.words().contains("confirm-fenced"));
		}
		assertTrue(all(PACEMAKER, "a b").stream().flatMap(action -> Request.of(action).stream()).toList().containsAll(
				List.of(new Request(Request.Kind.CLEANUP, "a b", ""), new Request(Request.Kind.FENCE, "", "node2"))));
	}

	@Test
	void adviceBesideButtonsNamesNoCommand() {
		StatusCause cause = healthy().stopped("node2").status().causes().getFirst();
		assertEquals(List.of("start", "node2"), cause.actions().getFirst().words());
		assertFalse(cause.advice().contains("clusterwright"), cause.advice());
	}

	@Test
	void rhcs3GetsOnlyWhatItHas() {
		assertEquals(List.of("confirm-fenced", "disable", "enable", "fence", "maintenance", "move", "split-brain"),
				commands(all(CMAN, "vm1")).stream().filter(command -> command.contains(" operate "))
						.map(command -> command.split(" ")[3]).distinct().sorted().toList());
		assertEquals(List.of(), new ActionAdvice(CMAN).of(Concern.DISK_LOST, Map.of()));
		assertEquals(List.of(), all(new ClusterStatus(CMAN.design(), PACEMAKER.nodes(), CMAN.time(), false), "vm1"));
	}

	@Test
	void thePowerIsCutBeforeAConfirmation() {
		all(PACEMAKER, "files").forEach(action -> assertEquals(action.command().contains("confirm-fenced"),
				action.says().contains("cut its power first"), action.says()));
		assertTrue(CMAN.judgements().stream().anyMatch(judgement -> judgement.look().endsWith(
				"destroys data. Once it is off, run \"clusterwright operate FILE confirm-fenced an-node02\".")));
	}

	@Test
	void aStuckFencingIsConfirmedOnlyWithTheGuards() {
		StatusCause cause = new RecordedMachines("hang", "broken", "node2")
				.change(Probe.SERVICES, "(name=\"node1[^>]* unclean=\")false", "$1true")
				.change(Probe.SERVICES, "status=\"success\"", "status=\"failed\"").status().causes().getFirst();
		assertEquals("fencing-stuck", cause.code());
		assertTrue(cause.look().contains("confirm-fenced") && !cause.look().contains("stonith_admin"), cause.look());
	}

	@Test
	void aReasonNamesItsNode() {
		Reason standby = healthy().change(Probe.SERVICES, "(id=\"2\" online=\"true\" standby=\")false", "$1true")
				.status().failover().reasons().getFirst();
		assertEquals(List.of("clusterwright operate FILE unstandby node2"), commands(standby.actions()));
		assertTrue(standby.look().endsWith(standby.actions().getFirst().says()));
	}

	@Test
	void aStoppedClusterIsStartedAsAWhole() {
		assertEquals(List.of("clusterwright operate FILE start"), commands(healthy().stopped("node1").stopped("node2")
				.status().judgements().stream().filter(judgement -> judgement.concern() == Concern.NOT_MEMBER)
				.flatMap(judgement -> judgement.actions().stream()).toList()));
	}

	@Test
	void withoutQuorumOnlyAStartIsAdvised() {
		List<String> advised = commands(all(healthy().stopped("node1").stopped("node2").status(), "files"));
		assertTrue(advised.contains("clusterwright operate FILE start --alone"), advised.toString());
		assertFalse(advised.toString().matches(".* (confirm-fenced|enable|cleanup) .*"), advised.toString());
	}

	/** The only node that has booted after a power cut, on a practice cluster. */
	@Test
	void aSurvivorWithoutQuorumFencesNobodyAndMayStartAlone() {
		RecordedMachines machines = new RecordedMachines("move", "end", "node2");
		machines.answers.get("node2").putAll(Map.of(
				Probe.MEMBERS, new Answer(0, Designs.read("testdata/status/quorum-alone.txt")),
				Probe.SERVICES, new Answer(0, Designs.read("testdata/status/crm_mon-alone.xml"))));
		ClusterStatus status = machines.status();
		assertFalse(status.judgements().stream().anyMatch(judgement -> judgement.concern() == Concern.FENCING));
		assertEquals(List.of("start", "start --alone", ""), actionsForNode1(status));
	}

	@Test
	void aDeadNodeIsFirstFencedAndThenStarted() {
		RecordedMachines machines = new RecordedMachines("hang", "broken", "node2");
		assertEquals(List.of("start node1", ""), actionsForNode1(machines.status()));
		machines.change(Probe.SERVICES, "(name=\"node1[^>]* unclean=\")false", "$1true");
		assertEquals(List.of("check-fencing", "confirm-fenced node1", ""), actionsForNode1(machines.status()));
		machines.change(Probe.SERVICES, "status=\"success\"", "status=\"pending\"");
		assertEquals(List.of("check-fencing"), actionsForNode1(machines.status()));
		assertEquals(List.of("start node1"), actionsForNode1(new RecordedMachines("hang", "broken", "node2")
				.change(Probe.SERVICES, "completed=\"[^\"]*", "completed=\"2011-09-15 16:13:00Z").status()));
	}

	@Test
	void whatIsDownIsNamed() {
		assertEquals(Optional.empty(), healthy().status().outage());
		assertEquals(Optional.of("Down: files."), healthy()
				.change(Probe.SERVICES, "(IPaddr2\" role=)\"Started\" active=\"true", "$1\"Stopped\" active=\"false")
				.status().outage());
	}

	/** The empty one is the apply that replaces it. */
	private static List<String> actionsForNode1(ClusterStatus status) {
		return status.causes().stream().filter(cause -> cause.says().equals("node1 is down"))
				.flatMap(cause -> cause.actions().stream()).map(action -> String.join(" ", action.words())).toList();
	}

	@Test
	void aCommandIsSafeToPaste() {
		assertTrue(commands(all(PACEMAKER, "a;b")).contains("clusterwright operate FILE cleanup 'a;b'"));
		commands(all(new ClusterStatus(PACEMAKER.design(), PACEMAKER.nodes(), PACEMAKER.time(), true), "files"))
				.forEach(command -> assertTrue(command.endsWith(" --practice"), command));
		commands(all(ClusterStatus.withoutDesign(PACEMAKER.design(), PACEMAKER.nodes(), PACEMAKER.time()), "files"))
				.forEach(command -> assertTrue(command.startsWith("clusterwright operate ssh://HOST "), command));
	}
}
