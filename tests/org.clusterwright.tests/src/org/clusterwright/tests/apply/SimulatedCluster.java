package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.RecentDesigns;
import org.clusterwright.tests.Tool;

/**
 * A cluster without nodes: the files of a design, and its CIB with the status that Pacemaker's own simulator gives it.
 * Scripts run on this machine.
 */
final class SimulatedCluster {
	static final String PASSWORD = "s3cr3t&<\"'pw";
	static final String CIB = "/etc/pacemaker/cib.xml";
	private static final String USUAL_PATH = "$PATH:/usr/sbin";
	private static final RecentDesigns<Design> RECENT = new RecentDesigns<>(SimulatedCluster::make);

	private final Design design;
	private final Path directory;
	private final Shells shells;
	private final Map<String, Map<String, String>> more = new HashMap<>();
	private String path = USUAL_PATH;
	private CibElement cib;

	SimulatedCluster(String text, Path directory) throws IOException {
		this(text, directory, Optional.empty());
	}

	/** @param template the CIB that it was built with, if that is not the design's */
	SimulatedCluster(String text, Path directory, Optional<String> template) throws IOException {
		Tool.require("crm_simulate");
		design = design(text);
		this.directory = directory;
		shells = new Shells(_ -> new LocalShell());
		for (DesignNode node : DesignNode.of(design.cluster())) {
			shells.add(node);
		}
		CibElement parsed = CibElement.parse(template.orElse(design.text(first(), CIB))).orElseThrow();
		cib = new CibSecrets(parsed, Optional.empty()).fill(_ -> Optional.of(PASSWORD), Optional.empty(),
				SecretSource.NONE);
		cib.set("have-quorum", "1").set("dc-uuid", "1");
		// DRBD's agent sets these scores as it runs.
		for (CibElement resource : cib.all("primitive").filter(r -> r.get("type").equals("drbd")).toList()) {
			cib.configuration().all("node").forEach(n -> n.setPair("instance_attributes", "master-" + resource.id(),
					"10000"));
		}
		cib = simulation().of(cib, cib.configuration().all("node")
				.flatMap(node -> Stream.of("--node-up", node.get("uname"))).toArray(String[]::new)).after();
	}

	static Design design(String text) {
		return RECENT.of(text);
	}

	private static Design make(String text) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(text);
		return Design.of(parsed).orElseThrow(() -> new AssertionError(parsed.findings().stream()
				.filter(Finding::isError).map(Finding::message).toList()));
	}

	/** What a machine of the design's stack says of its system. */
	static Map<String, String> system(Design design) {
		return Map.of(design.software().hasCib() ? "os-release" : "redhat-release",
				Designs.read("testdata/systems/" + design.cluster().stack().name()));
	}

	/** The text with one passage replaced, which must be there. */
	static String edited(String text, String passage, String replacement) {
		assertTrue(text.contains(passage), passage);
		return text.replace(passage, replacement);
	}

	private String first() {
		return design.nodeNames().getFirst();
	}

	private Simulation simulation() {
		return new Simulation(shells, first(), id -> id);
	}

	/** Edits the live CIB as an operator would, and lets the cluster settle. */
	void operate(Consumer<CibElement> edit) throws IOException {
		edit.accept(cib.configuration());
		cib = simulation().of(cib).after();
	}

	/** The same, but the cluster has not reacted yet. */
	void edit(Consumer<CibElement> edit) {
		edit.accept(cib.configuration());
	}

	/** Replaces a section of what a node answers; null removes it. */
	void answer(String node, String heading, String text) {
		more.computeIfAbsent(node, _ -> new HashMap<>()).put(heading, text);
	}

	Proposal plan(String text) throws IOException {
		return plan(text, SecretSource.NONE);
	}

	Proposal plan(String text, SecretSource secrets) throws IOException {
		return plan(design(text), secrets);
	}

	/** As for a practice cluster. */
	Proposal planWithoutStorage(String text) throws IOException {
		Design next = design(text);
		OfflineState.of(design, next).nodes()
				.forEach(node -> answer(node.name(), "practice", design.cluster().stack().name().toString()));
		return plan(next.simulated(), SecretSource.NONE);
	}

	private Proposal plan(Design next, SecretSource secrets) throws IOException {
		Draft.Inputs inputs = survey(next, secrets);
		return accepted(new Proposal("test", inputs, ChangePlanner.plan(inputs, Optional.of(shells)), 0));
	}

	Shells shells() {
		return shells;
	}

	/** The nodes' scripts find their programs there. */
	void putFirstOnPath(Path programs) {
		path = programs + ":" + path;
	}

	Draft.Inputs survey(String text) throws IOException {
		return survey(design(text), SecretSource.NONE);
	}

	private Draft.Inputs survey(Design next, SecretSource secrets) throws IOException {
		Path file = Files.writeString(directory.resolve("cib.xml"), cib.xml());
		String monitor = RememberedAnswers.of(ClusterMonitor.COMMAND, cib.xml(), script -> new NodeShell.Result(0,
				Tool.run(directory, Map.of("CIB_file", file.toString()), "", "sh", "-c", script).output(), ""))
				.output();
		List<SurveyedNode> nodes = new ArrayList<>();
		for (SurveyedNode node : OfflineState.of(design, next).nodes()) {
			Map<String, String> sections = new HashMap<>(node.sections());
			if (design.node(node.name()).isPresent()) {
				sections.putAll(Map.of("cib", cib.xml(), "monitor", monitor));
			}
			next.node(node.name()).ifPresent(own -> sections.put("macs", next.cluster().hardware().nics(own).stream()
					.flatMap(nic -> nic.mac().stream()).map(mac -> mac.value().lowerCase() + "\n")
					.collect(Collectors.joining())));
			sections.put("storage", "end\n");
			sections.putAll(system(design));
			sections.putAll(more.getOrDefault(node.name(), Map.of()));
			sections.values().removeIf(Objects::isNull);
			if (sections.getOrDefault("storage", "").contains("exists ")) {
				sections.put("drbd-state", sections.get("storage"));
			}
			nodes.add(new SurveyedNode(node.name(), sections));
		}
		return new Draft.Inputs(next, Optional.of(design), new ClusterState(nodes, Map.of()), secrets, false, false);
	}

	private final class LocalShell implements NodeShell {
		@Override
		public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
			if (path.equals(USUAL_PATH) && script.contains("crm_simulate --live-check")) {
				return RememberedAnswers.of(script, "", this::execute);
			}
			return execute(script);
		}

		private Result execute(String script) throws IOException {
			Path file = Files.writeString(Files.createTempFile(directory, "script", ".sh"), script);
			Tool.Result result = Tool.run(directory, "sh", "-c", "PATH=" + path + " sh \"$0\" 2> \"$0.errors\"",
					file.toString());
			return new Result(result.exit(), result.output(), Files.readString(Path.of(file + ".errors")));
		}

		@Override
		public void close() {
			// There is no connection.
		}
	}
}
