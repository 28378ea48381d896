package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.PafPlanner;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** Nodes with real PostgreSQL, in namespaces. PAF's part of a plan is made from their answers, and runs on them. */
final class PafNodes implements Site, AutoCloseable {
	private static final Path ROOT = Path.of("/");
	private static final String FUNCTIONS = """
			PATH=/run/bin:/usr/lib/postgresql/$version/bin:$PATH
			etc=/etc/postgresql/$version/main data=/var/lib/postgresql/$version/main
			cd /srv
			pg() { runuser -u postgres -- "$@"; }
			ctl() { pg pg_ctl -sw -l /var/log/postgresql/log -D $etc "$@" < /dev/null; }
			sql() { echo "$1" | pg psql -XqAt -v ON_ERROR_STOP=1; }
			paf() { sh steps/46-paf-orders.sh "$1"; }
			""";

	private static final String THIRD_NODE = """
			node node3 id 3 { bmc 10.20.0.113  nic eth0 mac 00:00:5E:00:53:30  nic eth1 mac 00:00:5E:00:53:31
			    method bmc { call bmc } }
			""";

	private final int count;
	private final String version;
	private final Process namespaces;
	private final Shells shells = new Shells(this::open);
	private final StringBuffer log = new StringBuffer();
	private Design design;

	/**
	 * @param kept  a folder for the new databases, which later instances take from there
	 * @param count 2 or 3
	 */
	PafNodes(Path kept, int count) throws IOException {
		this.count = count;
		Tool.require("pg_createcluster");
		Tool.require("corosync");
		assumeTrue(Tool.run(ROOT, "unshare", "--mount", "--net", "true").exit() == 0, "needs root");
		version = Tool.run(ROOT, "ls", "-v", "/usr/lib/postgresql").assertOk().output().lines().toList().getLast();
		namespaces = new ProcessBuilder("env", "KEPT=" + kept, "COUNT=" + count, "unshare", "--mount", "--net", "--pid",
				"--fork", "--mount-proc", "sh", Tool.ownOracle("paf-nodes.sh").toAbsolutePath().toString(), version)
				.redirectErrorStream(true).start();
		assertEquals("ready", namespaces.inputReader().readLine());
		install("192.168.10.0/24");
	}

	static String design(int count, String mayLoseWrites) {
		String text = Designs.read("testdata/machines/applications.cluster").replace("may-lose-writes=yes",
				"may-lose-writes=" + mayLoseWrites);
		return count == 2 ? text : text.replace("    disk sdb", THIRD_NODE + "    disk sdb")
				.replace("resource app on sdb1", "resource app on sdb1 between node1, node2");
	}

	/** Gives the nodes the script of a design with these clients. */
	void install(String clients) throws IOException {
		install(clients, "yes");
	}

	void install(String clients, String mayLoseWrites) throws IOException {
		design = StoragePlan.design(design(count, mayLoseWrites).replace("postgresql/17", "postgresql/" + version)
				.replaceFirst("clients=\\S+", "clients=" + clients));
		for (DesignNode node : DesignNode.of(design.cluster())) {
			shells.add(node);
			String script = new PafSteps().generate(design.cluster()).get(design.nodeNames().indexOf(node.name()))
					.content().text();
			run(node.name(), Scripts.print(script) + " > steps/46-paf-orders.sh");
		}
	}

	/** As a plan finds out whether the script's mode update has to run. */
	boolean isUpToDate(String node) {
		return query(node, design.buildSteps().find("paf-orders").orElseThrow().test()).isOk();
	}

	private NodeShell open(DesignNode node) {
		return new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) {
				return query(node.name(), script);
			}

			@Override
			public void close() {
				// There is no connection.
			}
		};
	}

	/** @param joining the nodes that are new to a cluster that runs the database; none if the database is new */
	ClusterState survey(String... joining) throws IOException {
		Sections sections = new Sections();
		String script = sections.function() + PafPlanner.questions(design, "node1") + Sections.END;
		Map<String, String> answers = Shells.inParallel(design.nodeNames(), node -> query(node, script).output());
		List<SurveyedNode> nodes = new ArrayList<>();
		for (String node : design.nodeNames()) {
			Map<String, Fact<String>> facts = new HashMap<>(sections.facts(node, answers.get(node)).orElseThrow());
			if (!List.of(joining).contains(node)) {
				facts.put("file " + CmapSettings.PATH, new Fact.Known<>(design.text(node, CmapSettings.PATH)));
				if (joining.length > 0) {
					facts.put("cib", new Fact.Known<>(design.text(node, LiveCib.PATH)));
				}
			}
			nodes.add(SurveyedNode.of(node, facts));
		}
		return new ClusterState(nodes, Map.of());
	}

	ChangePlan plan(String... joining) throws IOException {
		return plan(survey(joining));
	}

	ChangePlan plan(ClusterState state) throws IOException {
		Draft draft = new Draft(new Draft.Inputs(design, Optional.empty(), state, SecretSource.NONE, false, false));
		PafPlanner.addNewNodes(draft, Optional.of(shells));
		PafPlanner.addNewDatabases(draft, Optional.of(shells));
		return draft.build(List.of());
	}

	void apply(ChangePlan plan) throws IOException {
		assertEquals(List.of(), plan.obstacles());
		for (Step step : plan.steps()) {
			for (Action action : step.actions()) {
				action.perform(this);
			}
		}
	}

	/** What a script prints that must succeed. */
	String output(String node, String script) {
		NodeShell.Result result = query(node, "set -e\n" + script);
		assertEquals(0, result.exit(), result.output());
		return result.output().strip();
	}

	String log() {
		return log.toString();
	}

	@Override
	public NodeShell.Result query(String node, String script) {
		String first = String.valueOf(namespaces.children().findFirst().orElseThrow().pid());
		Tool.Result result = Tool.run(ROOT, Map.of("version", version), FUNCTIONS + "{\n" + script + "\n} < /dev/null",
				"nsenter", "--target", first, "--mount", "--pid", "sh", "-c",
				"exec nsenter --target $(cat /run/" + node + ".pid) --mount --net --uts --ipc sh");
		return new NodeShell.Result(result.exit(), result.output(), "");
	}

	@Override
	public void run(String node, String script) {
		log(output(node, script));
	}

	@Override
	public void require(List<Precondition> preconditions) throws IOException {
		for (Precondition precondition : preconditions) {
			Optional<String> violation = precondition.violation(survey());
			if (violation.isPresent()) {
				throw new Refusal(precondition.code(), violation.get());
			}
		}
	}

	@Override
	public Shells shells() {
		return shells;
	}

	@Override
	public void log(String line) {
		log.append(line + "\n");
	}

	@Override
	public void warn(String sentence) {
		log(sentence);
	}

	@Override
	public String secretsFor(List<FileChange> files) {
		return "";
	}

	@Override
	public void close() throws IOException {
		namespaces.getOutputStream().close();
		namespaces.onExit().join();
	}
}
