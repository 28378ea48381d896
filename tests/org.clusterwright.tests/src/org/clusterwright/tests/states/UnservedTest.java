package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command ends well, or goes on to another node, once it has left a service worse than it found it. */
@StartsPrograms
class UnservedTest {
	/** These send the service from node1 to node2. */
	private static final List<String> MOVING = List.of("move service node2", "ban service node1", "standby node1",
			"reboot node1", "update", "apply nodes", "drill --moves-only");
	private static final List<String> FAULTS = List.of("node2~client~.+~dies", "node2~client~.+~silent",
			"node2~client~.+~errs", "fronted");

	@TempDir
	static Path directory;
	private static PacemakerTools tools;
	private ModelCluster cluster;
	private ModelShells shells;

	@BeforeAll
	static void findTools() {
		tools = new PacemakerTools(directory);
	}

	static Stream<Arguments> moves() {
		return MOVING.stream().flatMap(order -> FAULTS.stream().map(fault -> Arguments.of(order, fault)));
	}

	private Operator.Ending give(String order, String faults) {
		cluster = Trial.build("two, served" + (faults.isEmpty() ? "" : ", " + faults), tools);
		cluster.trace.clear();
		shells = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		return new Operator(cluster, new Order(order), directory).give(shells, () -> { });
	}

	private String said() {
		return String.join("\n", cluster.trace);
	}

	@ParameterizedTest
	@MethodSource("moves")
	void theServiceGoesBackAndItsOldNodeIsLeftAlone(String order, String fault) {
		assertEquals(Operator.Ending.FAILED, give(order, fault), this::said);
		Machine old = cluster.node("node1");
		assertTrue(old.running.containsKey(ModelClients.SERVER) && old.runsPacemaker, this::said);
		assertEquals(Trial.build("two", tools).node("node1").boots, old.boots, this::said);
		assertTrue(said().contains("files is back on node1. It was down"), this::said);
		assertEquals(fault.equals("fronted"), said().contains("proxy answers on node2"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "standby node1", "drill --moves-only" })
	void aServiceThatGoesBackForAnothersSakeKeepsNoBan(String order) {
		give(order, "fronted");
		assertFalse(said().contains("A ban now keeps"), this::said);
	}

	@Test
	void statusIsToldOfAServiceThatGoingBackHasCured() {
		give("standby node1", "fronted");
		assertEquals(List.of("node2 notes 'proxy' fails", "node2 notes 'proxy' answers"),
				shells.clients.events.stream().filter(event -> event.contains("'proxy'")).toList());
		assertEquals(Set.of("node1 notes 'proxy@node1' fails", "node2 notes 'proxy@node1' fails"),
				Set.copyOf(shells.clients.events.stream().filter(event -> event.contains("proxy@")).toList()));
	}

	@ParameterizedTest
	@FieldSource("FAULTS")
	void aNodeIsStoppedWithoutWaitingAndTheServicesAreCheckedAfterward(String fault) {
		assertEquals(Operator.Ending.FAILED, give("stop node1", fault), this::said);
		assertFalse(cluster.node("node1").runsPacemaker, this::said);
		assertTrue(said().contains("fails the client check") && said().contains("start node1"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "node1~restarted~.+~dies", "node1~restarted~.+~silent", "node1~restarted~.+~errs",
			"fronted, node1~restarted~.+~unfronted" })
	void aRestartIsCheckedToo(String fault) {
		assertEquals(Operator.Ending.FAILED, give("restart service", fault), this::said);
		assertTrue(said().contains("fails the client check on"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "move service node2", "standby node1", "stop node1", "update", "restart service" })
	void aServerThatIsSlowToListenIsNoFailure(String order) {
		assertEquals(Operator.Ending.DONE, give(order, "node2~client~.+~slow, node1~restarted~.+~slow"), this::said);
	}

	@Test
	void aDrillRefusesAServiceThatIsFaultyAlready() {
		assertNotEquals(Operator.Ending.DONE, give("drill", ".*~client~.+~flawed"));
		assertTrue(said().contains("files is faulty already on node1") && !said().contains("web: stop"), this::said);
	}

	@Test
	void aDrillRefusesAServiceThatListensOnNoneOfItsPorts() {
		assertNotEquals(Operator.Ending.DONE, give("drill", "node1~client~.+~portless, node1~asked~^~files unserved"));
		assertTrue(said().contains("files is faulty already on node1") && !said().contains("web: stop"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "update", "reboot node2" })
	void noOtherNodeIsTakenOutWhileAServiceThatHasFailedStillDoes(String order) {
		assertEquals(Operator.Ending.FAILED, give(order, "node1~client~.+~errs, node1~served~.+~fails"), this::said);
		assertTrue(said().contains("It may work only on node2") && cluster.node("node2").runsPacemaker, this::said);
		assertEquals(Operator.Ending.DONE, give(order, "node1~served~.+~fails"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "move service node2", "restart service", "stop node1" })
	void aServiceThatServesNobodyBeforeOrAfterIsNoSuccess(String order) {
		assertEquals(Operator.Ending.FAILED, give(order, ".*~client~.+~flawed"), this::said);
		assertTrue(said().contains("files does not serve its clients on") && !said().contains("A ban"), this::said);
	}

	@Test
	void whatAClusterStartsHasToServe() {
		assertEquals(Operator.Ending.DONE, give("stop", ""), this::said);
		Trial.strike(cluster, ".*~client~.+~flawed");
		assertEquals(Operator.Ending.FAILED, again("start"), this::said);
		assertTrue(said().contains("files does not serve its clients on"), this::said);
	}

	@Test
	void noCommandEndsWellWhileAServiceThatHasFailedStillDoes() {
		assertEquals(Operator.Ending.FAILED, give("stop node1", "node2~client~.+~errs"), this::said);
		Trial.strike(cluster, "node2~client~.+~flawed");
		Trial.strike(cluster, "node2~served~.+~fails");
		assertEquals(Operator.Ending.FAILED, again("start node1"), this::said);
		assertTrue(cluster.node("node1").runsPacemaker, this::said);
	}

	@Test
	void aCommandThatFollowsAnUnfinishedOneGoesByTheAnswersThatThatBeganWith() {
		assertEquals(Operator.Ending.FAILED, give("update", "node2~client~.+~errs"), this::said);
		Trial.strike(cluster, "node1~client~.+~errs");
		shells.clients.events.clear();
		again("update");
		assertEquals("node1 notes 'files' fails", shells.clients.events.getFirst(), this::said);
	}

	@Test
	void skippingTheCheckAcceptsTheAnswersOfWhatMoves() {
		give("move service node2", ".*~skipped~^~clients");
		assertEquals(Set.of("node1 accepts files", "node2 accepts files"), Set.copyOf(shells.clients.acceptances));
	}

	@Test
	void skippingTheCheckOfWhatMovesNothingAcceptsNoAnswer() {
		give("standby node2", ".*~skipped~^~clients");
		assertEquals(List.of(), shells.clients.acceptances);
	}

	@Test
	void aMoveThatWasCanceledLeavesItsFailureAndIsCheckedWhenGivenAgain() {
		cluster = Trial.build("two, served, node2~client~.+~errs", tools);
		shells = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		shells.duringNextPause.add("cancel");
		again("standby node1");
		Thread.interrupted();
		assertTrue(shells.clients.events.contains("node2 notes 'files' fails"), this::said);
		Trial.strike(cluster, "node2~served~.+~fails");
		assertEquals(Operator.Ending.FAILED, again("standby node1"), this::said);
		assertTrue(said().contains("files does not serve its clients on node2"), this::said);
	}

	@Test
	void aServiceThatAnswersWithoutANodeEndsAnEarlierFailureWithoutIt() {
		assertEquals(Operator.Ending.DONE, give("standby node1", ""), this::said);
		assertTrue(shells.clients.events.contains("node2 notes 'files@node1' answers"), this::said);
	}

	@Test
	void aServerThatStartsHasToListenOnThePortOfItsAgent() {
		String redis = ".*~cib~type=\"web\"~type=\"redis-server\"";
		assertEquals(Operator.Ending.FAILED, give("restart service", ".*~client~.+~portless, " + redis), this::said);
		assertTrue(said().contains("nothing takes connections at 192.168.10.50:6379"), this::said);
	}

	@Test
	void aCopyThatStartsBesideAFaultyServiceIsNoFailure() {
		assertEquals(Operator.Ending.DONE, give("unstandby node2", "standby node2, .*~client~.+~flawed"), this::said);
	}

	@Test
	void aServiceThatDiesWhereItHasStayedIsAFailure() {
		cluster = Trial.build("two, served, fronted", tools);
		shells = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		shells.clients.laterFaults.add("failure proxy node1, failure proxy node2");
		assertEquals(Operator.Ending.FAILED, again("move service node2"), this::said);
		assertTrue(said().contains("and it runs nowhere"), this::said);
	}

	@Test
	void anApplyThatIsGivenAgainStillFails() {
		give("apply nodes", "node2~client~.+~errs");
		Trial.strike(cluster, ".*~client~.+~flawed");
		Trial.strike(cluster, ".*~served~.+~fails");
		assertEquals(Operator.Ending.FAILED, again("apply unchanged"), this::said);
		assertTrue(said().contains("files does not serve its clients on node1"), this::said);
	}

	private Operator.Ending again(String order) {
		return new Operator(cluster, new Order(order), directory).give(shells, () -> { });
	}

	@Test
	void anyOtherCommandMayBeTheWayOutOfThatFault() {
		assertEquals(Operator.Ending.DONE, give("move service node2", "node1~client~.+~errs"), this::said);
	}

	@Test
	void aServiceThatIsDeletedDoesNotPutOffTheChecksOfTheOthers() {
		cluster = Trial.build("database, .*~client~.+~dependent", tools);
		cluster.adopt("served");
		shells = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		assertEquals(Operator.Ending.FAILED, again("apply no-database"), this::said);
		assertTrue(said().contains("files fails the client check"), this::said);
		assertTrue(said().contains("If you accept that") && !said().contains("step: Close the old ports"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "restart service", "stop node1" })
	void toLoseTheNodesWhileAServiceFailsIsNoSuccess(String order) {
		cluster = Trial.build("two, served, node1~restarted~.+~errs, node2~client~.+~errs", tools);
		shells = new ModelShells(cluster, ModelShells.Interruption.NONE, 0);
		shells.clients.afterFault.addAll(List.of("no-login node1", "no-login node2"));
		assertEquals(Operator.Ending.FAILED, again(order), this::said);
		assertTrue(said().contains("192.168.10.50:80 says 503"), this::said);
	}

	@ParameterizedTest
	@ValueSource(strings = { "node1~own-check~.+~1", "node1~client~.+~marked", "node1~failed-checks~^~ local" })
	void aServiceWithItsOwnCheckStillFailsWhereNothingStarts(String fault) {
		String faults = "node1~served~.+~fails, " + fault;
		assertEquals(Operator.Ending.FAILED, give("standby node2 --check", faults), this::said);
		assertTrue(said().matches("(?s).*files (does not serve its clients|has failed your check) on node1.*"),
				this::said);
		assertEquals(Operator.Ending.FAILED, give("reboot node2 --check", "standby node2, " + faults), this::said);
		assertTrue(said().contains("It may work only on node2"), this::said);
	}

	@Test
	void anOwnCheckThatSucceedsEndsItsFailure() {
		assertEquals(Operator.Ending.DONE,
				give("standby node2 --check", "node1~served~.+~fails, node1~failed-checks~^~ design"), this::said);
		assertTrue(shells.clients.events.contains("node1 notes 'files' answers"), this::said);
	}

	@Test
	void theFailureOfACheckThatTheDesignHasLostIsForgotten() {
		assertEquals(Operator.Ending.DONE,
				give("standby node2", "node1~served~.+~fails, node1~failed-checks~^~ design"), this::said);
		assertTrue(shells.clients.ownChecks.contains("node1 notes 'files' design passes"), this::said);
		assertTrue(shells.clients.events.contains("node1 notes 'files' answers"), this::said);
	}

	@Test
	void aStopThatIsGivenAgainFailsUntilTheAnswerIsAccepted() {
		assertEquals(Operator.Ending.FAILED, give("stop node1", "node2~client~.+~errs"), this::said);
		Trial.strike(cluster, "node2~client~.+~flawed");
		Trial.strike(cluster, "node2~served~.+~fails");
		assertEquals(Operator.Ending.FAILED, again("stop node1"), this::said);
		assertTrue(said().contains("files does not serve its clients on node2"), this::said);
		Trial.strike(cluster, ".*~skipped~^~clients");
		assertEquals(Operator.Ending.DONE, again("stop node1"), this::said);
		assertTrue(shells.clients.acceptances.contains("node2 accepts all"), this::said);
	}
}
