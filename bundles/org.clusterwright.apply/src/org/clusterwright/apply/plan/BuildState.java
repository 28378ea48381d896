package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.text.VisibleText;

/** What the nodes have answered to {@link BuildProbe}. Nothing follows from an answer that is not there. */
public final class BuildState {
	/** Whether the running kernel can load a module. */
	public enum ModuleState {
		LOADED, READY, MISSING, OTHER_KERNEL, FORBIDDEN, REJECTED
	}

	/** @param errors what the package manager has said */
	record Repositories(List<String> lacking, List<String> errors) {
	}

	/** @param last a word that shows that the answer is whole */
	private record Answer(List<String> lines, String last) {
		List<String> after(String word) {
			return lines.stream().filter(line -> line.startsWith(word)).map(line -> line.substring(word.length()))
					.toList();
		}
	}

	private static final String UNCHECKED = "unchecked ";
	private static final List<String> END = List.of("end");
	private static final List<String> LISTS = List.of(BuildProbe.NAME_SERVERS, BuildProbe.MASKED_UNITS,
			BuildProbe.FORBIDDEN_MODULES, BuildProbe.MISSING_DEVICES, BuildProbe.OTHER_FIREWALLS,
			BuildProbe.ROOT_LOGIN);
	private static final List<String> MODULE_STATES = Stream.of(ModuleState.values())
			.map(state -> state.name().toLowerCase(Locale.ROOT)).toList();

	private final Map<String, Map<String, Answer>> steps = new HashMap<>();
	private final Map<String, Map<String, ModuleState>> modules = new HashMap<>();
	private final Map<String, Repositories> repositories = new HashMap<>();
	private final Map<List<String>, Answer> lists = new HashMap<>();
	private final List<Fact<?>> unknowns = new ArrayList<>();

	public BuildState(EffectiveCluster cluster, List<SurveyedNode> nodes) {
		for (SurveyedNode node : nodes) {
			String name = node.name();
			for (BuildStep step : BuildProbe.tested(cluster, name)) {
				read(node, BuildProbe.STEP + step.id(), List.of("done", "undone")).ifPresent(
						answer -> steps.computeIfAbsent(step.id(), _ -> new LinkedHashMap<>()).put(name, answer));
			}
			for (String module : BuildProbe.modules(cluster, name)) {
				read(node, BuildProbe.MODULE + module, MODULE_STATES)
						.map(answer -> ModuleState.valueOf(answer.last().toUpperCase(Locale.ROOT)))
						.ifPresent(state -> modules.computeIfAbsent(name, _ -> new TreeMap<>()).put(module, state));
			}
			read(node, BuildProbe.REPOSITORIES, END).ifPresent(
					answer -> repositories.put(name, new Repositories(answer.after("lacks "), answer.after("error "))));
			for (String heading : LISTS) {
				read(node, heading, END).ifPresent(answer -> lists.put(List.of(name, heading), answer));
			}
		}
	}

	private Optional<Answer> read(SurveyedNode node, String heading, List<String> lastWords) {
		Fact<Answer> fact = node.answer(heading).flatMap(text -> {
			// A repository's address may hold a login.
			List<String> lines = text.replaceAll("://[^/\\s]*@", "://").lines().filter(line -> !line.isBlank())
					.map(VisibleText::of).toList();
			return lines.isEmpty() || !lastWords.contains(lines.getLast())
					? Sections.unknown(node.name(), heading, "the answer cannot be read")
					: new Fact.Known<>(new Answer(lines.subList(0, lines.size() - 1), lines.getLast()));
		});
		if (fact.isUnknown()) {
			unknowns.add(fact);
		}
		return fact.ifKnown();
	}

	/** The answers that have failed, or cannot be read. */
	public List<Fact<?>> unknowns() {
		return List.copyOf(unknowns);
	}

	/** The nodes where a step is not done, each with what it has instead. That may be no line. */
	public Map<String, List<String>> undone(BuildStep step) {
		Map<String, List<String>> found = new LinkedHashMap<>();
		boolean differs = differs(step);
		steps.getOrDefault(step.id(), Map.of()).forEach((node, answer) -> {
			if (differs || !answer.last().equals("done")) {
				found.put(node, answer.lines());
			}
		});
		return found;
	}

	boolean hasAnswered(BuildStep step, String node) {
		return steps.getOrDefault(step.id(), Map.of()).containsKey(node);
	}

	/** Whether two nodes have different values where they need the same. */
	boolean differs(BuildStep step) {
		return step.handling() == Handling.COMPARE && steps.getOrDefault(step.id(), Map.of()).values().stream()
				.filter(answer -> answer.last().equals("done")).distinct().count() > 1;
	}

	public Map<String, ModuleState> modules(String node) {
		return modules.getOrDefault(node, Map.of());
	}

	Optional<Repositories> repositories(String node) {
		return Optional.ofNullable(repositories.get(node));
	}

	/** Of an answer that is a list, what follows the prefix in each line that has it. */
	List<String> listed(String node, String heading, String prefix) {
		return Stream.ofNullable(lists.get(List.of(node, heading))).flatMap(answer -> answer.after(prefix).stream())
				.filter(line -> !line.startsWith(UNCHECKED)).distinct().toList();
	}

	/** What a list may lack because a query has failed, and which query. */
	List<String> unchecked(String node, String heading) {
		return listed(node, heading, UNCHECKED);
	}
}
