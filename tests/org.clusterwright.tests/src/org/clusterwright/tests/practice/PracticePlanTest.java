package org.clusterwright.tests.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is decided before anything boots. The boot itself is tested by {@code releng/live-failover}. */
class PracticePlanTest {
	private static PracticePlan plan(String design) throws PracticeException {
		return PracticePlan.of(Designs.LANGUAGE.on(StackName.EL9).parse(design));
	}

	private static String tutorial(String from, String to) {
		assertTrue(Designs.tutorial().contains(from), from);
		return Designs.tutorial().replace(from, to);
	}

	@Test
	void everyDeviceOfTheExamplesIsSimulated() throws IOException {
		try (Stream<Path> examples = Files.list(Designs.root().resolve("examples"))) {
			for (Path example : examples.filter(f -> f.toString().endsWith(".cluster")).toList()) {
				PracticePlan plan = plan(Files.readString(example));
				assertEquals(List.of(), plan.unsimulated(), example.toString());
				assertEquals(plan.cluster().quorum().disk().isPresent(), plan.hasQuorumHost(), example.toString());
			}
		}
	}

	@Test
	void agentsThatCanRunAreNotReplaced() throws IOException {
		List<String> standIns = plan(Designs.read("examples/nfs.cluster")).standIns();
		assertTrue(standIns.containsAll(List.of("ocf:linbit:drbd", "ocf:heartbeat:nfsserver")), standIns.toString());
		assertFalse(standIns.stream().anyMatch(a -> a.contains("IPaddr2") || a.contains("fence_")), standIns.toString());
	}

	/** A stand-in would never report a link down, and the real agent does not start without arping. */
	@Test
	void theLinkMonitorIsRealAndHasItsTools() throws IOException {
		String nfs = Designs.read("examples/nfs.cluster");
		assertEquals(List.of(), plan(nfs).standIns().stream().filter(agent -> agent.contains("ethmonitor")).toList());
		EffectiveCluster debian = Designs.effective(nfs.replace("stack el9", "stack debian12"));
		assertTrue(debian.stack().packages(debian).stream().anyMatch(p -> p.name().equals("iputils-arping")));
	}

	@Test
	void aStackThatCannotRunNamesThoseThatCan() {
		String message = assertThrows(PracticeException.class, () -> PracticePlan.of(Designs.LANGUAGE.parse(Designs.tutorial()))).getMessage();
		assertTrue(message.contains("rhcs3") && message.contains("el9, debian12, debian13, el10 or ubuntu2404"), message);
	}

	@Test
	void ruleErrorsDoNotMatter() throws IOException {
		String swapped = tutorial("call pdu2 port 1", "call pdu2 port 2");
		assertTrue(Designs.LANGUAGE.on(StackName.EL9).validate(swapped).hasErrors());
		assertEquals(List.of("an-node01", "an-node02"), plan(swapped).nodes());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			agent fence_apc | agent fence_wti           | no simulated device for fence_wti
			login root      | login "a\\" admin\\nsol x"  | user name
			login root      | login "two words"         | user name
			login root      | login sixteen_letters1    | user name
			login root      | login "$HOME"             | user name
			login root      | login root ipaddr 9.9.9.9 | no 'bmc' with the address 9.9.9.9
			""")
	void aDeviceThatCannotBeSimulatedIsNamed(String from, String to, String reason) throws IOException {
		List<String> sentences = plan(tutorial(from, to)).unsimulated();
		assertTrue(!sentences.isEmpty() && sentences.stream().allMatch(s -> s.contains(reason)), sentences.toString());
	}

	@Test
	void aPduProvesNothingIfTheDesignDoesNotSayWhatItFeeds() throws IOException {
		PracticePlan plan = plan(tutorial("psu psu1 on pdu2 outlet 1", ""));
		List<Optional<String>> reasons = plan.cluster().fencing().methods(plan.cluster().nodes().getFirst()).stream().map(m -> plan.unsimulated(m.calls().getFirst())).toList();
		assertEquals(List.of(Optional.empty(), Optional.of("the design does not say which outlets feed an-node01")), reasons);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			short an01 { | short an01 { uname "a\\nProxyCommand x" | is not a valid host name
			short an01 { | short an01 { uname "-F/etc/shadow"     | is not a valid host name
			bridge vbr0  | bridge a-name-too-long-for-linux       | is not a valid interface name
			bridge vbr0  | bridge lo                              | is not a valid interface name
			short an01 { | short an01 {{                          | syntax errors
			""")
	void namesThatWouldReachACommandAreRefused(String from, String to, String reason) {
		String message = assertThrows(PracticeException.class, () -> plan(tutorial(from, to))).getMessage();
		assertTrue(message.contains(reason), message);
	}

	@Test
	@StartsPrograms
	void shellcheckFindsNothing() throws IOException {
		Tool.require("shellcheck");
		Path scripts = Designs.root().resolve("bundles/org.clusterwright.practice/src/org/clusterwright/practice");
		try (Stream<Path> files = Files.walk(scripts)) {
			Tool.run(scripts, Stream.concat(Stream.of("shellcheck", "-x"), files.map(Path::toString).filter(f -> f.endsWith(".sh"))).toArray(String[]::new)).assertOk();
		}
	}
}
