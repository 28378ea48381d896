package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.state.ReportedState;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/**
 * After each step of "releng/bed apply-mishaps", the whole logs, the saved status and the live status must agree with
 * Pacemaker's own XML. MISHAPS names another recording.
 */
class AgreementTest {
	private static final List<String> LOGS = List.of("node1.log", "node2.log");
	private static final String SERVICE =
			"//resource[not(starts-with(@resource_agent, 'stonith')) and @orphaned='false']";
	private static final String BARRED = "//resource_history[@fail-count='INFINITY' or @fail-count=1000000]/@id";
	private static final String LOST = "/*/nodes/node[@online='false']/@name";

	private interface StepVisitor {
		void visit(String step) throws Exception;
	}

	private record Answer(Set<String> down, Set<String> stopped, List<String> wrong, Set<String> members) {
	}

	@TempDir
	Path directory;
	private final List<String> faults = new ArrayList<>();

	@Test
	void allSourcesAgreeOrCannotTell() throws Exception {
		Map<String, String> states = new LinkedHashMap<>();
		replay(step -> states.put(step, state()));
		assertEquals(Set.of("barred", "down", "lost", "well"), Set.copyOf(states.values()));
		List<String> steps = List.copyOf(states.keySet());
		List<String> sample = System.getenv("MISHAPS") == null ? Sweep.sample(steps, 3, states::get) : steps;
		replay(step -> {
			if (sample.contains(step)) {
				compare(step);
			}
		});
		assertEquals("", String.join("; ", faults));
	}

	/** Puts the files of each step into the directory, with the logs up to there. */
	private void replay(StepVisitor visitor) throws Exception {
		for (String log : LOGS) {
			Files.deleteIfExists(directory.resolve(log));
		}
		Path recording = Designs.root().resolve(System.getenv().getOrDefault("MISHAPS", "testdata/logs/mishaps.zip"));
		try (ZipFile steps = new ZipFile(recording.toFile())) {
			for (ZipEntry entry : Collections.list(steps.entries())) {
				String name = entry.getName().split("/")[1];
				Files.write(directory.resolve(name), steps.getInputStream(entry).readAllBytes(),
						StandardOpenOption.CREATE,
						LOGS.contains(name) ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
				if (name.equals("live.json")) {
					visitor.visit(entry.getName().split("/")[0]);
				}
			}
		}
	}

	private Set<String> idle() throws XPathExpressionException {
		Set<String> idle = select(SERVICE + "/@id");
		idle.removeAll(select(SERVICE + "[@role='Started' or @role='Promoted']/@id"));
		return idle;
	}

	private Set<String> down() throws XPathExpressionException {
		Set<String> down = idle();
		down.removeAll(select(SERVICE + "[@target_role='Stopped']/@id"));
		return down;
	}

	private String state() throws XPathExpressionException {
		if (!select(LOST).isEmpty()) {
			return "lost";
		}
		if (!down().isEmpty()) {
			return "down";
		}
		return select(BARRED).isEmpty() ? "well" : "barred";
	}

	private void compare(String step) throws Exception {
		Set<String> idle = idle();
		Set<String> down = down();
		boolean isBarred = !select(BARRED).isEmpty();
		boolean isLost = !select(LOST).isEmpty();
		Set<String> members = select("/*/nodes/node[@online='true']/@name");
		boolean isWrong = isBarred || isLost || !down.isEmpty();
		String live = Files.readString(directory.resolve("live.json"));
		for (String files : List.of("crm_mon.txt", "crm_mon.xml", "crm_mon.txt node1.log node2.log")) {
			Answer saved = answer(files.split(" "));
			expect(step + " " + files + " down", down, saved.down());
			expect(step + " " + files + " members", members, saved.members());
			expect(step + " " + files + " untold", List.of(),
					down.stream().filter(id -> !saved.wrong().toString().contains(id)).toList());
			expect(step + " " + files + " stopped", Set.of(), saved.stopped());
			// Only XML has the whole history of fencing, and only the logs show that the causes differ.
			boolean mayLoop = files.endsWith(".xml") && live.contains("fence-loop");
			expect(step + " " + files + " wrong " + saved.wrong(), isWrong || mayLoop, !saved.wrong().isEmpty());
		}
		Answer logs = answer(LOGS.toArray(String[]::new));
		expect(step + " logs members", members, logs.members());
		Set<String> named = new TreeSet<>(logs.down());
		named.addAll(logs.stopped());
		// The deletion of a stopped resource is not logged.
		named.removeIf(id -> id.equals("extra") && logs.stopped().contains(id) && !idle.contains(id));
		expect(step + " logs out of service", idle, named);
		if (logs.stopped().isEmpty() || !isWrong || isBarred || isLost) {
			expect(step + " logs wrong " + logs.wrong(), isWrong, !logs.wrong().isEmpty());
		}
		CrmMon report = CrmMon.read(Files.readString(directory.resolve("crm_mon.xml"))).orElseThrow();
		expect(step + " live down", report.resources().stream().filter(top -> !Collections.disjoint(top.ids(), down))
				.map(CrmMon.Resource::id).toList(), new ReportedState(report).shown(true).down());
		// A standby or a resource that is disabled is a warning too.
		expect(step + " live wrong", isWrong, live.contains("\"error\"") || isWrong && live.contains("\"warning\""));
	}

	private void expect(String what, Object expected, Object found) {
		if (!expected.equals(found)) {
			faults.add(what + ": " + found + " instead of " + expected);
		}
	}

	private Set<String> select(String path) throws XPathExpressionException {
		NodeList found = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path,
				new InputSource(directory.resolve("crm_mon.xml").toUri().toString()), XPathConstants.NODESET);
		return IntStream.range(0, found.getLength()).mapToObj(i -> found.item(i).getNodeValue())
				.collect(Collectors.toCollection(TreeSet::new));
	}

	private Answer answer(String... files) {
		CommandLine run = CommandLine.run(Stream.concat(Stream.of("logs", "--events", "--json"),
				Stream.of(files).map(name -> directory.resolve(name).toString())).toArray(String[]::new));
		assertEquals(0, run.exit(), run.err());
		List<JsonObject> lines = run.out().lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
		return new Answer(names(lines, "down"), names(lines, "stopped"), lines.stream()
				.filter(line -> line.has("verdict") && !line.get("over").getAsBoolean())
				.map(line -> line.get("verdict").getAsString() + line.get("outcome")).toList(),
				lines.stream().filter(line -> line.has("standing"))
						.flatMap(line -> line.getAsJsonObject("nodes").entrySet().stream())
						.filter(node -> node.getValue().getAsString().equals("member"))
						.map(node -> node.getKey().split("\\.")[0] + ".example.com").collect(Collectors.toSet()));
	}

	private static Set<String> names(List<JsonObject> lines, String field) {
		return lines.stream().filter(line -> line.has(field)).flatMap(line -> line.getAsJsonArray(field).asList()
				.stream()).map(JsonElement::getAsString).collect(Collectors.toSet());
	}
}
