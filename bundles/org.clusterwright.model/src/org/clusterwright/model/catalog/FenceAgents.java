package org.clusterwright.model.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.clusterwright.model.text.DataLines;

/** The fence agents that are known, from {@code fence-agents.txt} beside this class, and which of them and of their parameters a stack has. */
public final class FenceAgents {
	private static final long YEAR = 366L * 86_400;

	/** A design uses few of the agents, so the lines of each, and of each parameter, are parsed on demand. */
	private final Map<String, List<String>> agentLines = new HashMap<>();
	private final Map<String, String> parameterLines = new HashMap<>();
	private final Map<String, FenceAgent> agents = new ConcurrentHashMap<>();
	private final Set<String> releases;
	private final FenceWords words;
	private final List<FenceAgent.Parameter> common;

	/** {@code releases} are the lists of parameters in the file that the stack's agents know; {@code common} are those that the stack adds to every agent. */
	public FenceAgents(Set<String> releases, FenceWords words, List<FenceAgent.Parameter> common) {
		this.common = List.copyOf(common);
		this.words = words;
		this.releases = Set.copyOf(releases);
		List<String> ofAgent = new ArrayList<>();
		for (String line : DataLines.of(FenceAgents.class, "fence-agents.txt")) {
			if (line.startsWith("parameter ")) {
				int start = "parameter ".length();
				parameterLines.put(line.substring(start, line.indexOf(' ', start)), line);
			} else if (line.startsWith("agent ")) {
				ofAgent = new ArrayList<>();
				agentLines.put(line.substring("agent ".length()), ofAgent);
			} else {
				ofAgent.add(line);
			}
		}
	}

	public FenceWords words() {
		return words;
	}

	public Optional<FenceAgent> of(String name) {
		return agentLines.containsKey(name) ? Optional.of(agents.computeIfAbsent(name, this::read)) : Optional.empty();
	}

	/** The names of the agents that the stack has, sorted. */
	public Set<String> names() {
		return names(lines -> lines.stream().anyMatch(line -> releases.contains(line.trim().split(" ", 2)[0])));
	}

	/** The names of all agents, also of those that the stack lacks. */
	public Set<String> allNames() {
		return names(lines -> true);
	}

	private Set<String> names(Predicate<List<String>> which) {
		Set<String> names = new TreeSet<>();
		agentLines.keySet().stream().filter(name -> which.test(agentLines.get(name))).forEach(names::add);
		return Collections.unmodifiableSet(names);
	}

	private FenceAgent read(String name) {
		Draft draft = new Draft(name);
		agentLines.get(name).forEach(line -> draft.take(line.trim().split(" "), parameterLines, releases));
		common.forEach(p -> draft.parameters.put(p.name(), p));
		// An agent that only EL6 has lacks the newer name of the plug.
		draft.parameters.values().stream().filter(p -> words.isPlug(p.name())).findFirst().ifPresent(p -> draft.parameters.putIfAbsent(words.plug(),
				new FenceAgent.Parameter(words.plug(), p.type(), p.required(), Optional.of(p.name()), p.defaultText(), p.supported())));
		draft.needs.replaceAll(n -> n.stream().map(p -> draft.parameters.containsKey(words.current(p)) ? words.current(p) : p).toList());
		return new FenceAgent(draft.name, draft.supported, draft.actions, draft.needs, Collections.unmodifiableMap(draft.parameters), wordsOf(draft));
	}

	/** The stack's words, and all older names that this agent takes on this stack. */
	private FenceWords wordsOf(Draft draft) {
		Map<String, String> renamed = new HashMap<>(words.renamed());
		for (FenceAgent.Parameter parameter : draft.parameters.values()) {
			if (parameter.supported() && parameter.was().isPresent()) {
				renamed.putIfAbsent(parameter.was().get(), parameter.name());
			}
		}
		draft.meanings.forEach((old, meant) -> renamed.put(old, words.current(meant)));
		return new FenceWords(words.address(), words.user(), words.password(), words.plug(), renamed);
	}

	private static FenceAgent.Parameter parameter(String line, boolean known) {
		int at = line.indexOf(" default=");
		Optional<String> byDefault = at < 0 ? Optional.empty() : Optional.of(line.substring(at + " default=".length()));
		String[] words = (at < 0 ? line : line.substring(0, at)).split(" ");
		Optional<String> was = Optional.empty();
		String[] options = {};
		for (String word : words) {
			if (word.startsWith("was=")) {
				was = Optional.of(word.substring(4));
			} else if (word.startsWith("of=")) {
				options = word.substring(3).split("\\|");
			}
		}
		String name = words[1].split("/")[0];
		boolean required = Arrays.asList(words).contains("required");
		return new FenceAgent.Parameter(name, type(words[2], options), required, was, byDefault, known);
	}

	private static ValueType type(String type, String[] options) {
		return switch (type) {
			case "boolean" -> ValueType.FLAG;
			case "second" -> ValueType.seconds(0, YEAR);
			case "integer" -> ValueType.number(0, Integer.MAX_VALUE);
			case "select" -> options.length == 0 ? ValueType.TEXT : ValueType.word(options);
			default -> ValueType.TEXT;
		};
	}

	private static final class Draft {
		final String name;
		final List<List<String>> needs = new ArrayList<>();
		final Map<String, FenceAgent.Parameter> parameters = new LinkedHashMap<>();
		final Map<String, String> meanings = new HashMap<>();
		List<String> actions = List.of();
		boolean supported;

		Draft(String name) {
			this.name = name;
		}

		void take(String[] words, Map<String, String> definitions, Set<String> releases) {
			List<String> rest = List.of(words).subList(1, words.length);
			switch (words[0]) {
				case "actions" -> actions = rest;
				case "needs" -> rest.forEach(n -> needs.add(List.of(n.split("\\|"))));
				default -> {
					supported |= releases.contains(words[0]);
					rest.forEach(p -> put(definitions.get(p), releases.contains(words[0])));
				}
			}
		}

		private void put(String line, boolean known) {
			FenceAgent.Parameter p = parameter(line, known);
			parameters.put(p.name(), p);
			int at = line.indexOf(" means=");
			if (at >= 0) {
				meanings.put(p.name(), line.substring(at + " means=".length()).split(" ")[0]);
			}
		}
	}
}
