package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Tool;

/**
 * Nodes for an operator's actions. Pacemaker's own tools work on a CIB in a file, where "crm_resource --wait" runs the
 * simulator. drbdadm and clusvcadm only note how they were called.
 */
final class OperatedCluster {
	static final String SIMULATE = "crm_simulate --live-check --simulate --save-output \"$CIB_file.next\" > /dev/null "
			+ "&& mv \"$CIB_file.next\" \"$CIB_file\"";
	private static final Pattern MARK = Pattern.compile("section-[0-9a-f-]{36}");

	final Design design;
	final Path cib;
	final Path state;
	final ReadOnlyMark mark;
	final Set<String> down = new HashSet<>();
	/** Thrown in place of the answer to an action's commands, after they have run. */
	IOException cut;
	private final Path directory;
	private final Map<String, Map<String, String>> answers = new HashMap<>();
	private final Map<String, Map<String, String>> laterAnswers = new HashMap<>();
	private final ClusterActions actions;

	/** @param liveCib empty for a cluster without Pacemaker */
	OperatedCluster(Design design, String liveCib, Path directory) throws IOException {
		this.design = design;
		this.directory = directory;
		cib = Files.writeString(directory.resolve("live.xml"), liveCib);
		state = directory.resolve("state");
		mark = new ReadOnlyMark(Map.of("HOME", directory.toString()), design.name(), Place.SITE);
		OfflineState.of(design, design).nodes()
				.forEach(node -> answers.put(node.name(), new HashMap<>(node.sections())));
		Files.createDirectories(directory.resolve("bin"));
		onWait(SIMULATE);
		program("drbdadm", "[ \"$1\" != cstate ] || exec echo SyncTarget\necho \"$NODE drbdadm $*\" >> calls");
		program("clusvcadm", "echo \"$NODE clusvcadm $*\" >> calls");
		Shells shells = new Shells(node -> new Shell(node.name()));
		shells.useClock(new RecordedCluster("built", directory));
		actions = new ClusterActions(shells, design, mark, Set.of(Skip.MACS));
	}

	void onWait(String commands) throws IOException {
		program("crm_resource", "case $* in *--wait*) ;; *) exec /usr/sbin/crm_resource \"$@\" ;; esac\n" + commands);
	}

	void program(String name, String script) throws IOException {
		Files.setPosixFilePermissions(Files.writeString(directory.resolve("bin/" + name),
				"#!/bin/sh\ncd '" + directory + "'\n" + script),
				PosixFilePermissions.fromString("rwx------"));
	}

	void answer(String node, String heading, String text) {
		answers.get(node).put(heading, text);
	}

	/** From when drbdadm or clusvcadm has been called. */
	void answerLater(String node, String heading, String text) {
		laterAnswers.computeIfAbsent(node, _ -> new HashMap<>()).put(heading, text);
	}

	List<String> calls() throws IOException {
		Path calls = directory.resolve("calls");
		return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
	}

	ClusterActions actions() {
		return actions;
	}

	ActionPlan plan(Request.Kind kind, String subject, String node) throws IOException {
		return accepted(actions.plan(new Request(kind, subject, node)));
	}

	ActionResult run(ActionPlan plan) throws IOException {
		return actions.run(plan, _ -> { });
	}

	/** Runs a command as an operator would. */
	NodeShell.Result shell(String script) throws IOException {
		try (Shell shell = new Shell("")) {
			return shell.execute(script);
		}
	}

	private final class Shell implements NodeShell {
		private final String node;

		Shell(String node) {
			this.node = node;
		}

		@Override
		public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
			if (down.contains(node)) {
				throw new NoAnswer("no route to " + node);
			}
			if (script.contains("section drbd-proc") || script.contains("section clustat")) {
				return replay(script);
			}
			if (script.contains(Scripts.WORK_DIRECTORY)) {
				return RememberedAnswers.of(script, "", this::execute);
			}
			// The nodes share one directory here, so only one keeps the history.
			if (script.contains("/actions/") && !node.equals(design.nodeNames().getFirst())) {
				return new Result(0, "", "");
			}
			Result result = execute(script.replace(Scripts.STATE, state.toString()));
			if (cut != null && script.contains("task()")) {
				throw cut;
			}
			return result;
		}

		/** Questions about the node itself are never put to this machine. */
		private Result replay(String script) throws IOException {
			Map<String, String> sections = new HashMap<>(answers.get(node));
			if (!calls().isEmpty()) {
				sections.putAll(laterAnswers.getOrDefault(node, Map.of()));
			}
			if (Files.size(cib) > 0) {
				sections.put("cib", Files.readString(cib));
				sections.put("monitor",
						RememberedAnswers.of(ClusterMonitor.COMMAND, Files.readString(cib), this::execute).output());
			}
			sections.putAll(Map.of("skipped", "macs\n", "asked", ".", "end", ""));
			sections.putAll(SimulatedCluster.system(design));
			Matcher mark = MARK.matcher(script);
			mark.find();
			StringBuilder output = new StringBuilder();
			sections.forEach((heading, text) -> output.append("\n" + mark.group() + " " + heading + "\n" + text));
			return new Result(0, output.toString(), "");
		}

		Result execute(String script) throws IOException {
			assertFalse(script.contains("sysrq"), "this would run on the machine of the tests");
			Path file = Files.writeString(Files.createTempFile(directory, "script", ".sh"), script);
			Tool.Result result = Tool.run(directory, Map.of("CIB_file", cib.toString(), "NODE", node), "", "sh", "-c",
					"PATH=$PWD/bin:$PATH:/usr/sbin sh \"$0\" 2> \"$0.errors\"", file.toString());
			return new Result(result.exit(), result.output(), Files.readString(Path.of(file + ".errors")));
		}

		@Override
		public void close() {
			// There is no connection.
		}
	}
}
