package org.clusterwright.tests.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.client.CheckedService;
import org.clusterwright.apply.client.ClientBaseline;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.ClientProbe;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientResult.Verdict;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.readiness.ServedRecord;
import org.clusterwright.status.readiness.ServedRecord.Outcome;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real scripts of the client check. Both nodes are this machine, and the service is on loopback. */
@StartsPrograms
class ClientCheckTest {
	private static final String ADDRESS = "127.0.10.8";
	private static final Duration PATIENCE = ClientOptions.USUAL.patience();

	@TempDir
	Path directory;
	private ServerSocket server;
	private ClientService service;
	private ClientCheck check;
	/** The web server turns away a request with these words. */
	private volatile String refused = "nobody";
	private final ClientLog log = new ClientLog(ClientOptions.USUAL, false);

	private record LocalShell(Path folder) implements NodeShell {
		@Override
		public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
			if (Files.exists(folder.resolve("lost"))) {
				throw new IOException("no route to host");
			}
			// With this ss, the check neither sees nor connects to the other servers of this machine.
			Path ss = Files.writeString(Files.createDirectories(folder.resolve("bin")).resolve("ss"),
					"#!/bin/sh\nPATH=/usr/bin:/usr/sbin exec ss \"$@\" src " + ADDRESS + "\n");
			assertTrue(ss.toFile().setExecutable(true));
			// Nothing listens at this other address, which stands for a firewall.
			String reached = Files.exists(folder.resolve("shut-out")) ? "127.0.10.9" : ADDRESS;
			Tool.Result result = Tool.run(folder, Map.of(), script.replace(Scripts.STATE, folder.toString())
					.replace(ADDRESS, reached).replace("Agent: clusterwright", "Agent: " + folder.getFileName())
					.replace("/var/lib/pacemaker/cib", folder.toString())
					.replace("| \"$python\"", "| PATH=" + ss.getParent() + " \"$python\""), "sh");
			return new Result(result.exit(), result.output().replace(reached, ADDRESS), "");
		}

		@Override
		public void put(Path file, String target) {
			throw new AssertionError("the client check installs nothing");
		}

		@Override
		public void close() {
			// There is no connection.
		}
	}

	@BeforeEach
	void prepare() throws IOException {
		Stream.of("python3", "ss", "openssl").forEach(Tool::require);
		server = new ServerSocket(0, 50, InetAddress.getByName(ADDRESS));
		CibElement cib = CibElement.parse("""
				<cib><configuration><resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
				<instance_attributes id="set"><nvpair id="ip" name="ip" value="%s"/></instance_attributes>
				</primitive></resources></configuration></cib>""".formatted(ADDRESS)).orElseThrow();
		service = new ClientService("shop", cib.graph().tops(), Set.of("vip"));
		Shells shells = new Shells(node -> new LocalShell(Files.createDirectories(directory.resolve(node.name()))));
		for (String node : List.of("old", "new")) {
			shells.add(new DesignNode(node, Optional.empty(), Map.of(), List.of()));
		}
		check = new ClientCheck(shells, new ClientProbe(shells, List.of("old", "new"), directory.toString()),
				log, List.of("old", "new"));
	}

	@AfterEach
	void end() throws IOException {
		check.close(Set.of());
		server.close();
		try (Stream<Path> files = Files.list(directory)) {
			assertEquals(List.of(), files.filter(Files::isRegularFile).toList(), "a watch is left");
		}
	}

	private List<String> learn(OwnCheck... own) throws IOException {
		return check.learn(Map.of(service, "old"), List.of(service), _ -> List.of(own));
	}

	private List<CheckedService> attempt(Duration waited) throws IOException {
		return check.attempt(Map.of(service, "new"), waited, _ -> true);
	}

	private ServedRecord recordOn(String node) throws IOException {
		try (LocalShell shell = new LocalShell(directory.resolve(node))) {
			String said = shell.run(ServedRecord.FUNCTIONS + "show_served", PATIENCE, _ -> { }).output().strip();
			return ServedRecord.of(said).orElseThrow(() -> new AssertionError(node + " says: " + said));
		}
	}

	@Test
	void theScriptsJudgeRealServers() {
		Path scripts = Designs.root().resolve("bundles/org.clusterwright.core/src/org/clusterwright/core/probes");
		String output = Tool.run(Designs.root().resolve("testdata/clients"), Map.of("PYTHONPATH", scripts.toString()),
				"", "python3", "-B", "-m", "unittest").assertOk().output();
		assertFalse(output.contains("Ran 0 tests"), output);
	}

	private void becomeGuest() {
		Design design = SimulatedCluster.design(SimulatedCluster.edited(Designs.read("examples/guests.cluster"),
				"vm vm1 in prefer_node1", "vm vm1 in prefer_node1 { check-address " + ADDRESS + "  check-ports "
						+ server.getLocalPort() + " }"));
		service = new ClientService("vm1",
				List.of(Stacks.resources(design.cluster()).orElseThrow().resource("vm1").orElseThrow()), Set.of("vm1"));
		check.withGuestsOf(design.cluster());
	}

	@Test
	void aGuestIsAskedAtItsStatedPorts() throws IOException {
		becomeGuest();
		learn();
		assertEquals(Verdict.ANSWERS, attempt(Duration.ZERO).getFirst().result().verdict());
	}

	@Test
	void aGuestThatStopsAnsweringAfterAStepHasFailed() throws IOException {
		becomeGuest();
		ClientBaseline baseline = check.learnAll(Map.of(service, "old"), _ -> List.of());
		check.drop(service);
		check.recall(baseline, service, "old");
		server.close();
		assertEquals(Verdict.NO_ANSWER, attempt(Duration.ofHours(1)).getFirst().result().verdict());
	}

	@Test
	void aGuestThatOneNodeCannotAskIsNotChecked() throws IOException {
		becomeGuest();
		Path lost = Files.createFile(directory.resolve("new/lost"));
		learn();
		Files.delete(lost);
		server.close();
		ClientResult result = attempt(Duration.ofHours(1)).getFirst().result();
		assertEquals(Verdict.NOT_CHECKED, result.verdict());
		assertTrue(result.detail().startsWith("new could not connect to " + ADDRESS), result.detail());
	}

	@Test
	void aGuestsAddressAndPortsChangeNoFile() {
		String text = Designs.read("examples/guests.cluster");
		Function<String, List<String>> files = source -> SimulatedCluster.design(source).files("node1").stream()
				.map(file -> file.content().text()).toList();
		assertEquals(files.apply(text), files.apply(SimulatedCluster.edited(text, "vm vm1 in prefer_node1",
				"vm vm1 in prefer_node1 { check-address 192.168.10.61  check-ports 443, 8443 }")));
	}

	@Test
	void aServerThatAnswersLeavesEvidenceUntilTheDesignChanges() throws IOException {
		learn();
		ClientResult result = attempt(Duration.ZERO).getFirst().result();
		assertEquals(List.of(Verdict.ANSWERS, "new",
				ADDRESS + ":" + server.getLocalPort() + " (accepts a connection)"),
				List.of(result.verdict(), result.node(), result.detail()));
		check.close(Set.of());
		assertEquals(List.of(Outcome.ANSWERS, Outcome.ANSWERS, true),
				List.of(recordOn("old").outcome(), recordOn("new").outcome(), recordOn("new").isCurrent()));
		Files.writeString(directory.resolve("new/applied.cluster"), "cluster other { }");
		assertFalse(recordOn("new").isCurrent());
	}

	@ParameterizedTest
	@CsvSource({ "resource-stickiness, false", "target-role, true" })
	void aSettingOfAResourceIsAChangeUnlessItIsAHold(String name, boolean isCurrent) throws IOException {
		Path cib = Files.writeString(directory.resolve("new/cib.xml"), "<resources>\n</resources>\n");
		learn();
		attempt(Duration.ZERO);
		check.close(Set.of());
		Files.writeString(cib, """
				<resources>
				<meta_attributes id="vip-meta_attributes">
				<nvpair id="vip-meta_attributes-%1$s" name="%1$s" value="1"/>
				</meta_attributes>
				</resources>
				""".formatted(name));
		assertEquals(isCurrent, recordOn("new").isCurrent());
	}

	@Test
	void aSilentServerIsWaitedForAndThenReported() throws IOException {
		learn();
		server.close();
		assertEquals(List.of(), attempt(PATIENCE.minusSeconds(1)));
		CheckedService arrival = attempt(PATIENCE).getFirst();
		assertEquals(Verdict.NO_ANSWER, arrival.result().verdict());
		assertTrue(arrival.isWorse() && arrival.result().detail().endsWith("refuses connections"), arrival::toString);
		check.close(Set.of());
		assertTrue(recordOn("new").hasFailed());
	}

	@Test
	void aCommandThatOnlyOneNodeCanRunIsNoFault() throws IOException {
		Files.createFile(directory.resolve("new/password"));
		assertEquals(List.of(), learn(new OwnCheck("test -e " + Scripts.STATE + "/password", false)));
		assertEquals(Verdict.ANSWERS, attempt(Duration.ZERO).getFirst().result().verdict());
	}

	@Test
	void aCommandThatSucceedsOnlyOnTheServicesOwnNodeIsAFault() throws IOException {
		Files.createFile(directory.resolve("new/reachable"));
		Path mark = Files.createFile(directory.resolve("old/reachable"));
		learn(new OwnCheck("test -e " + Scripts.STATE + "/reachable", false));
		Files.delete(mark);
		assertTrue(attempt(PATIENCE).getFirst().failsOwnCheck());
	}

	@Test
	void aClientThatCannotTryDoesNotBlameTheService() throws IOException {
		learn();
		Files.createFile(directory.resolve("old/lost"));
		assertEquals(List.of(), attempt(Duration.ZERO));
		assertTrue(attempt(Duration.ZERO).getFirst().result().sentence().endsWith("was tried on new itself."));
		Files.delete(directory.resolve("old/lost"));
	}

	@Test
	void aNodeThatAsksItselfIsHeldToItsOwnEarlierAnswer() throws IOException {
		server.close();
		server = new ServerSocket(8080, 50, InetAddress.getByName(ADDRESS));
		refused = "Agent: old";
		Thread.ofVirtual().start(this::serve);
		ClientBaseline baseline = check.learnAll(Map.of(service, "old"), _ -> List.of());
		check.drop(service);
		check.recall(baseline, service, "old");
		Path lost = Files.createFile(directory.resolve("new/lost"));
		check.attempt(Map.of(service, "old"), Duration.ZERO, _ -> true);
		ClientResult result = check.attempt(Map.of(service, "old"), PATIENCE, _ -> true).getFirst().result();
		Files.delete(lost);
		assertTrue(result.verdict() == Verdict.ANSWERS && result.detail().contains("HTTP 403"), result::toString);
	}

	@Test
	void anAnswerThatHasFailedIsAFlawForTheNextCommand() throws IOException {
		server.close();
		server = new ServerSocket(8080, 50, InetAddress.getByName(ADDRESS));
		Thread.ofVirtual().start(this::serve);
		learn();
		refused = "Agent";
		assertEquals(Verdict.NO_ANSWER, attempt(PATIENCE).getFirst().result().verdict());
		check.close(Set.of());
		assertTrue(faultsOnNew().toString().contains("it failed a client check (HTTP 403)"));
		refused = "nobody";
		assertEquals(List.of(), faultsOnNew());
	}

	@Test
	void aPortThatTookNoConnectionIsMissedUntilThatIsAccepted() throws IOException {
		learn();
		server.close();
		attempt(PATIENCE);
		check.close(Set.of());
		assertTrue(faultsOnNew().toString().contains("refuses connections"));
		try (LocalShell shell = new LocalShell(directory.resolve("new"))) {
			shell.run(ServedRecord.FUNCTIONS + "accept_answers other", PATIENCE, _ -> { });
			assertEquals(1, faultsOnNew().size());
			shell.run(ServedRecord.FUNCTIONS + "accept_answers", PATIENCE, _ -> { });
		}
		assertEquals(List.of(), faultsOnNew());
		assertFalse(recordOn("new").hasFailed());
	}

	@Test
	void aPortThatOnlyItsOwnNodeCouldReachHasToAnswerTheOtherAgain() throws IOException {
		learn();
		Path firewall = Files.createFile(directory.resolve("old/shut-out"));
		assertEquals(Verdict.NO_ANSWER, attempt(PATIENCE).getFirst().result().verdict());
		check.close(Set.of());
		assertEquals(1, faultsOnNew().size());
		Files.delete(firewall);
		assertEquals(Map.of(), unservedOnNew(service));
		assertFalse(recordOn("new").hasFailed());
	}

	@Test
	void aServiceWithoutAnEarlierAnswerHasToListenOnAPortOfItsDesign() throws IOException {
		learn();
		int port = server.getLocalPort();
		log.expectServers(Map.of(ADDRESS, List.of(1, port)));
		assertEquals(Map.of(), unservedOnNew());
		server.close();
		assertEquals("shop does not serve its clients on new: nothing takes connections at " + ADDRESS + ":1 and "
				+ ADDRESS + ":" + port + ".", unservedOnNew().get(service));
		assertTrue(recordOn("new").hasFailed());
	}

	@Test
	void answersThatWereKeptOnTheNodesJudgeALaterOne() throws IOException {
		server.close();
		server = new ServerSocket(8080, 50, InetAddress.getByName(ADDRESS));
		Thread.ofVirtual().start(this::serve);
		String kept = check.learnAll(Map.of(service, "old"), _ -> List.of()).json();
		check.drop(service);
		refused = "Agent";
		ClientBaseline now = check.learnAll(Map.of(service, "new"), _ -> List.of());
		check.drop(service);
		assertEquals(List.of(), now.earlier(kept.substring(0, 20)).services());
		check.recall(now.earlier(kept), service, "new");
		assertEquals(Verdict.NO_ANSWER, attempt(PATIENCE).getFirst().result().verdict());
		now.returnTo(now.earlier(kept));
		assertEquals(kept, now.json());
		check.drop(service);
		server.close();
		ClientBaseline silent = check.learnAll(Map.of(service, "new"), _ -> List.of());
		assertFalse(silent.json().contains("8080"));
		assertEquals(kept, silent.withLostPortsOf(silent.earlier(kept)).json());
	}

	private Map<ClientService, String> unservedOnNew(ClientService... failed) throws IOException {
		check.drop(service);
		Map<ClientService, String> unserved = check.unserved(Map.of(service, "new"), List.of(service), List.of(failed),
				_ -> List.of());
		check.close(Set.of());
		return unserved;
	}

	private List<String> faultsOnNew() throws IOException {
		check.drop(service);
		check.learnAll(Map.of(service, "new"), _ -> List.of());
		return check.earlierFaults();
	}

	private void serve() {
		while (!server.isClosed()) {
			try (Socket client = server.accept()) {
				byte[] request = new byte[4096];
				client.getInputStream().read(request);
				int status = new String(request, UTF_8).contains(refused) ? 403 : 200;
				client.getOutputStream().write(("HTTP/1.1 " + status + " x\r\n\r\n").getBytes(UTF_8));
			} catch (IOException e) {
				// The client has hung up, or the test is over.
			}
		}
	}

	@Test
	void aServiceThatANewFirewallHidesFromTheOtherNodeIsNotChecked() throws IOException {
		log.expectNodesShutOut(_ -> true);
		learn();
		Files.createFile(directory.resolve("old/shut-out"));
		assertEquals(Verdict.NOT_CHECKED, attempt(Duration.ZERO).getFirst().result().verdict());
		assertTrue(check.warnings().getFirst().contains("only new itself can connect"), check.warnings()::toString);
	}

	@Test
	void withoutAnyClientNothingIsChecked() throws IOException {
		learn();
		List<Path> marks = List.of(Files.createFile(directory.resolve("old/lost")),
				Files.createFile(directory.resolve("new/lost")));
		assertEquals(List.of(), attempt(PATIENCE));
		CheckedService arrival = attempt(PATIENCE).getFirst();
		assertTrue(arrival.result().verdict() == Verdict.NOT_CHECKED && !arrival.isWorse(), arrival::toString);
		Files.delete(marks.getFirst());
	}

	@Test
	void aFaultStandsWhenNoClientIsLeft() throws IOException {
		learn();
		server.close();
		assertEquals(List.of(), attempt(Duration.ZERO));
		Path mark = Files.createFile(directory.resolve("old/lost"));
		Files.createFile(directory.resolve("new/lost"));
		assertEquals(List.of(), attempt(Duration.ZERO));
		assertEquals(Verdict.NO_ANSWER, attempt(PATIENCE).getFirst().result().verdict());
		Files.delete(mark);
	}

	@Test
	void aServiceWhosePortsAreRetiredHasToListenOnANewOne() throws IOException {
		learn();
		Map<String, List<Integer>> elsewhere = Map.of(ADDRESS, List.of(9));
		assertEquals(List.of(), check.silentOnNewPorts(elsewhere));
		check.forget((_, _) -> true);
		assertTrue(check.silentOnNewPorts(elsewhere).getFirst().contains("nothing takes connections at"));
		assertEquals(List.of(), check.silentOnNewPorts(Map.of(ADDRESS, List.of(9, server.getLocalPort()))));
	}

	@Test
	void onlyAnOwnCheckEndsItsFailure() throws IOException {
		Path mark = Files.createFile(directory.resolve("new/fine"));
		OwnCheck own = new OwnCheck("test -e " + mark, false);
		learn(own);
		Files.delete(mark);
		attempt(PATIENCE);
		check.close(Set.of());
		unservedOnNew(service);
		assertEquals(List.of(Outcome.FAILS, List.of(ServedRecord.CheckKind.DESIGN)),
				List.of(recordOn("new").outcome(), recordOn("new").failedChecks()));

		Files.createFile(mark);
		check.drop(service);
		check.unserved(Map.of(service, "new"), List.of(service), List.of(service), _ -> List.of(own));
		check.close(Set.of());
		assertEquals(List.of(Outcome.ANSWERS, List.of()),
				List.of(recordOn("new").outcome(), recordOn("new").failedChecks()));
	}

	@Test
	void aCheckForACloneThatWouldNeverRunIsRefused() throws Refusal {
		Design design = SimulatedCluster.design(Designs.read("examples/galera.cluster"));
		List<CibElement> cibs = List.of(CibElement.parse(design.text("node1", SimulatedCluster.CIB)).orElseThrow());
		new ClientOptions(Map.of("proxy", "true"), PATIENCE).requireKnown(design.cluster(), cibs);
		assertThrows(Refusal.class,
				() -> new ClientOptions(Map.of("db-clone", "true"), PATIENCE).requireKnown(design.cluster(), cibs));
	}

	@Test
	void ownCommandsRunHereOrOnAnotherNode() throws IOException {
		Path mark = Files.createFile(directory.resolve("new/it's fine"));
		assertEquals(List.of("shop is faulty already on old: your check fails."),
				learn(new OwnCheck("test -e \"" + mark + "\"", false), new OwnCheck("exit 3", true)));
		Files.delete(mark);
		CheckedService arrival = attempt(PATIENCE).getFirst();
		assertTrue(arrival.failsOwnCheck() && arrival.isWorse());
		assertEquals("the design's check-command fails with exit code 1 on old; your check fails with exit code 3, as "
				+ "it did before the move", arrival.result().detail());
	}
}
