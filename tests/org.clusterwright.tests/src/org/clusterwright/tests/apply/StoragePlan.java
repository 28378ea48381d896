package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;

/** The storage's part of a plan, and the files that it leaves for nodes where the cluster is stopped. */
record StoragePlan(ChangePlan plan, StorageSteps steps, List<String> fullStop, List<FileChange> whileStopped) {
	static Design design(String text) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(text);
		assertEquals(List.of(), parsed.findings().stream().filter(Finding::isError).map(Finding::message).toList());
		return Design.of(parsed).orElseThrow();
	}

	/** From the old design alone. */
	static StoragePlan offline(String before, String after) {
		return of(design(after), Optional.of(design(before)), true, _ -> "");
	}

	/** @param answers what probe.sh prints on a node that has the old design's files */
	static StoragePlan live(String before, String after, UnaryOperator<String> answers) {
		return of(design(after), Optional.of(design(before)), false, answers);
	}

	static StoragePlan build(String text, UnaryOperator<String> answers) {
		return of(design(text), Optional.empty(), false, answers);
	}

	private static StoragePlan of(Design design, Optional<Design> old, boolean offline, UnaryOperator<String> answers) {
		return of(design, old, offline, answers, Map.of());
	}

	/** @param marks what an interrupted apply has left, by node */
	static StoragePlan of(Design design, Optional<Design> old, boolean offline, UnaryOperator<String> answers,
			Map<String, String> marks) {
		List<SurveyedNode> nodes = new ArrayList<>();
		for (String node : design.nodeNames()) {
			Map<String, String> sections = new HashMap<>(Map.of("storage", answers.apply(node)));
			sections.put("marks", marks.getOrDefault(node, ""));
			old.stream().flatMap(previous -> previous.files(node).stream()).forEach(file -> {
				sections.put("file " + file.pathOnNode(), file.content().text());
				if (file instanceof NativeFile.Patch) {
					sections.put("patched " + file.pathOnNode(), file.content().text());
				}
			});
			nodes.add(new SurveyedNode(node, sections));
		}
		Draft draft = new Draft(
				new Draft.Inputs(design, old, new ClusterState(nodes, Map.of()), SecretSource.NONE, offline, false));
		StorageSteps steps = new StorageSteps(draft);
		steps.check();
		List<FileChange> whileStopped = steps.takeFilesForStoppedNodes();
		assertDoesNotThrow(steps::addSteps);
		steps.addRemovals();
		if (draft.stepCount() > 0) {
			steps.checkHealth();
		}
		return new StoragePlan(accepted(draft.build(List.of())), steps, draft.fullStopReasons(), whileStopped);
	}

	List<String> titles() {
		return plan.steps().stream().map(Step::title).toList();
	}

	String notes() {
		return String.join("\n", plan.notes());
	}

	/** What each node runs in the first step whose title begins so. */
	Map<String, String> scripts(String title) {
		return scripts(plan.steps().stream().filter(step -> step.title().startsWith(title)).findFirst()
				.orElseThrow(() -> new AssertionError("no step " + title + " in " + titles())));
	}

	/** The same without the check of the exit status that follows each command. */
	Map<String, String> commands(String title) {
		Map<String, String> commands = scripts(title);
		commands.replaceAll((_, script) -> script.replaceAll("\n\\[ \\$\\? = 0 ].*", "").strip());
		return commands;
	}

	private static Map<String, String> scripts(Step step) {
		Recorder recorder = new Recorder(new ConcurrentSkipListMap<>());
		try {
			for (Action action : step.actions()) {
				action.perform(recorder);
			}
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
		return recorder.scripts;
	}

	private record Recorder(Map<String, String> scripts) implements Site {
		@Override
		public void run(String node, String script) {
			scripts.merge(node, script, (first, second) -> first + "\n" + second);
		}

		@Override
		public NodeShell.Result query(String node, String script) {
			run(node, script);
			return new NodeShell.Result(0, "", "");
		}

		@Override
		public void require(List<Precondition> preconditions) {
			// They are no scripts.
		}

		@Override
		public Shells shells() {
			return new Shells(_ -> {
				throw new UnsupportedOperationException();
			});
		}

		@Override
		public long nanoTime() {
			return System.nanoTime();
		}

		@Override
		public void log(String line) {
			// Only the scripts are of interest.
		}

		@Override
		public void warn(String sentence) {
			log(sentence);
		}

		@Override
		public String secretsFor(List<FileChange> files) {
			return "";
		}
	}
}
