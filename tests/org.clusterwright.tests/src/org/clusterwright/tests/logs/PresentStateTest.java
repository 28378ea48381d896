package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Only the newest direct statement describes the present. Each recording is tried whole, cut in the middle of its
 * trouble, and with the log of only one node. SEEDS says how many cuts there are.
 */
class PresentStateTest {
	private static final int SEEDS = Integer.parseInt(System.getenv().getOrDefault("SEEDS", "2"));
	private static final int STAMP = "2026-12-26T16:22:22".length();
	private static final Pattern TROUBLE = Pattern.compile("is now lost|Quorum lost|Unexpected result|-> no \\)"
			+ "|-> NetworkFailure|Result of stop");
	private static final DateTimeFormatter STATUS_TIME = DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss uuuu",
			Locale.US);
	/** That all nodes are there says nothing of these: they are about the next fencing. */
	private static final String OF_FENCING = "fence-loop|fenced-itself";

	/** @param nodes all of the cluster, also those whose log is left out */
	private record Input(String name, List<List<String>> logs, List<String> nodes) {
		LocalDateTime afterward() {
			return logs.stream().map(log -> LocalDateTime.parse(log.getLast().substring(0, STAMP)))
					.max(LocalDateTime::compareTo).orElseThrow().plusMinutes(2);
		}

		/** With these lines at the end, each a host and its message. */
		Diagnosis endingWith(List<String> lines) throws IOException {
			String stamp = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(afterward()) + "+00:00 ";
			return judge(Stream.concat(logs.stream(), Stream.of(lines.stream().map(stamp::concat).toList())).toList());
		}

		Stream<String> lines() {
			return logs.stream().flatMap(List::stream);
		}
	}

	private final List<String> faults = new ArrayList<>();

	/** Every folder that has the log of a node. */
	static List<String> recordings() throws IOException {
		Path data = Designs.root().resolve("testdata");
		List<String> folders = new ArrayList<>();
		for (String top : List.of("incidents", "machines/recorded", "prove/recorded")) {
			try (Stream<Path> files = Files.walk(data.resolve(top))) {
				files.filter(file -> file.toString().matches(".*node[0-9]+\\.log") && file.toFile().length() > 0)
						.map(file -> data.relativize(file.getParent()).toString()).distinct().sorted()
						.forEach(folders::add);
			}
		}
		return folders;
	}

	private static Diagnosis judge(List<List<String>> logs, String... statuses) throws IOException {
		EvidenceSet evidenceSet =
				new EvidenceSet(VerdictPropertiesTest.evidence(logs, EventRules.ours()), Optional.empty(),
				Long.MIN_VALUE, Long.MAX_VALUE);
		Stream.of(statuses).forEach(text -> evidenceSet.addStatus(new LogFiles.Text("status", text)));
		return evidenceSet.judge(Map.of());
	}

	private static List<List<String>> until(List<List<String>> logs, LocalDateTime time) {
		String cut = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
		return logs.stream().map(log -> log.stream().takeWhile(line -> line.compareTo(cut) < 0).toList())
				.filter(log -> !log.isEmpty()).toList();
	}

	private static List<Input> inputs(String folder) throws IOException {
		List<List<String>> logs = VerdictPropertiesTest.logs(folder);
		List<String> nodes = logs.stream().flatMap(List::stream).flatMap(line -> Pattern
				.compile("(?<= )(?:an-)?node[0-9]+\\b").matcher(line).results()).map(name -> name.group()).distinct()
				.sorted().toList();
		List<Input> inputs = new ArrayList<>(List.of(new Input("whole", logs, nodes)));
		List<String> troubles = logs.stream().flatMap(List::stream).filter(TROUBLE.asPredicate()).toList();
		Random random = new Random(folder.hashCode());
		for (int i = 0; i < SEEDS && !troubles.isEmpty(); i++) {
			LocalDateTime cut = LocalDateTime.parse(troubles.get(random.nextInt(troubles.size())).substring(0, STAMP))
					.plusSeconds(1 + random.nextInt(10));
			List<List<String>> heads = until(logs, cut);
			List<String> one = heads.get(random.nextInt(heads.size()));
			inputs.add(new Input("until " + cut, heads, nodes));
			inputs.add(new Input(VerdictPropertiesTest.host(one) + " until " + cut, List.of(one), nodes));
		}
		return inputs;
	}

	private void expectNone(Input input, Diagnosis diagnosis, Predicate<IncidentVerdict> isRefuted) {
		diagnosis.stillWrong().stream().filter(isRefuted)
				.forEach(verdict -> faults.add(input.name() + ": " + verdict.title() + " " + verdict.outcome()));
	}

	private void expectMembers(Input input, Diagnosis diagnosis, String excused) {
		expectNone(input, diagnosis, verdict -> verdict.subject().isMembership() && !verdict.kind().matches(excused));
		diagnosis.standing().stream().filter(text -> text.matches("(?i).*(?:\\blost\\b|cut off|may be down).*"))
				.forEach(text -> faults.add(input.name() + ": " + text));
	}

	private void expectNodes(Input input, Diagnosis diagnosis) {
		if (diagnosis.nodes().values().stream().anyMatch(state -> state != NodeCondition.MEMBER)) {
			faults.add(input.name() + ": " + diagnosis.nodes());
		}
	}

	@ParameterizedTest
	@MethodSource("recordings")
	void afterAListOfAllMembersNoNodeIsLostAndNoQuorum(String folder) throws IOException {
		for (Input input : inputs(folder)) {
			String corosync = VerdictPropertiesTest.host(input.logs().getLast()) + " corosync[9]:   [QUORUM] ";
			Diagnosis diagnosis = input.endingWith(List.of(
					corosync + "This node is within the primary component and will provide service.",
					corosync + "Members[" + input.nodes().size() + "]: " + IntStream.rangeClosed(1, input.nodes()
							.size()).mapToObj(String::valueOf).collect(Collectors.joining(" "))));
			// Corosync also lists a node whose Pacemaker has ended.
			expectMembers(input, diagnosis, OF_FENCING + "|daemon-died");
			if (input.lines().noneMatch(line -> line.matches(".*(?:Shutting down Pacemaker|shutdown of node).*"))) {
				expectNodes(input, diagnosis);
			}
		}
		assertEquals(List.of(), faults);
	}

	@ParameterizedTest
	@MethodSource("recordings")
	void afterASoundStatusNoNodeIsLostAndNothingIsDown(String folder) throws IOException {
		for (Input input : inputs(folder)) {
			List<String> ids = input.lines().flatMap(line -> Pattern
					.compile("(?:operation for|recorded for \\w+ of|Actions: \\w+) +([\\w.-]+)")
					.matcher(line).results()).map(id -> id.group(1)).distinct().toList();
			Diagnosis diagnosis = judge(input.logs(), status(input, Stream.concat(Stream.of("other"), ids.stream())
					.map(id -> id + " (ocf:heartbeat:Dummy): Started " + input.nodes().getFirst() + "\n")
					.collect(Collectors.joining())));
			expectMembers(input, diagnosis, OF_FENCING);
			expectNodes(input, diagnosis);
			expectNone(input, diagnosis, verdict -> ids.contains(verdict.subject().resource())
					&& verdict.kind().endsWith("-failed"));
			diagnosis.standing().stream().filter(text -> text.matches("(?:Down|Stopped):.*|.* ha(?:s|ve) failed.*"))
					.forEach(text -> faults.add(input.name() + ": " + text));
		}
		assertEquals(List.of(), faults);
	}

	private static String status(Input input, String resources) {
		return "Current DC: " + input.nodes().getFirst() + " (version 2.1.5) - partition with quorum\nLast updated: "
				+ STATUS_TIME.format(input.afterward()) + "\nOnline: [ " + String.join(" ", input.nodes())
				+ " ]\nFull List of Resources:\n" + resources;
	}

	@ParameterizedTest
	@MethodSource("recordings")
	void whatHasStartedOrHasItsQuorumBackIsNotDown(String folder) throws IOException {
		for (Input input : inputs(folder)) {
			Diagnosis before = judge(input.logs());
			String host = VerdictPropertiesTest.host(input.logs().getLast());
			List<String> lines = new ArrayList<>();
			for (String id : Stream.concat(before.down().stream(), before.stopped().stream()).toList()) {
				Stream.of("start", "promote").forEach(action -> lines.add(host + " pacemaker-controld[7]:  notice: "
						+ "Result of " + action + " operation for " + id + " on " + host + ": ok"));
			}
			input.lines().filter(line -> line.contains("quorum( yes -> no )")).forEach(line -> lines
					.add(line.split(" ", 2)[1].replaceFirst("(drbd[0-9]+: ).*", "$1quorum( no -> yes )")));
			if (!lines.isEmpty()) {
				Diagnosis diagnosis = input.endingWith(lines);
				expectNone(input, diagnosis, verdict -> verdict.kind().equals("drbd-quorum"));
				Stream.concat(diagnosis.down().stream(), diagnosis.stopped().stream())
						.forEach(id -> faults.add(input.name() + ": " + id + " is down"));
			}
		}
		assertEquals(List.of(), faults);
	}

	@ParameterizedTest
	@MethodSource("recordings")
	void aLogHidesNothingThatAStatusStates(String folder) throws IOException {
		for (Input input : inputs(folder)) {
			expectAllOf(input.name(), input.logs(),
					" 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s---d-\n");
			expectAllOf(input.name(), input.logs(), status(input, "other (ocf:heartbeat:Dummy): Stopped\n")
					.replace("with quorum", "WITHOUT quorum"));
		}
		List<List<String>> logs = VerdictPropertiesTest.logs(folder);
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata").resolve(folder))) {
			for (Path file : files.filter(any -> any.toString().endsWith("-crm_mon.xml")).sorted().toList()) {
				String xml = Designs.read(file.toString());
				if (!xml.contains("<last_update")) {
					continue;
				}
				String made = xml.replaceFirst("(?s).*<last_update time=\"([^\"]+).*", "$1").replace("  ", " ");
				LocalDateTime time = LocalDateTime.parse(made, STATUS_TIME);
				expectAllOf(file.getFileName().toString(), until(logs, time), xml);
			}
		}
		assertEquals(List.of(), faults);
	}

	private void expectAllOf(String name, List<List<String>> logs, String status) throws IOException {
		Diagnosis alone = judge(List.of(), status);
		Diagnosis joined = judge(logs, status);
		assertFalse(alone.standing().isEmpty(), status);
		String told = joined.stillWrong().stream().map(verdict -> verdict.what() + " " + verdict.outcome())
				.collect(Collectors.joining(" "));
		alone.stillWrong().stream().map(IncidentVerdict::what).filter(what -> !told.contains(what))
				.forEach(what -> faults.add(name + " hides: " + what));
		alone.down().stream().filter(id -> !joined.down().contains(id))
				.forEach(id -> faults.add(name + " hides that " + id + " is down"));
	}
}
