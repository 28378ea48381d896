package org.clusterwright.model.cib;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.values.Spelling;

/**
 * What resource agents and Pacemaker itself know: the facts of agents.txt, and the wording of agent-help.txt. Wherever
 * a scope is asked for, it is an agent's full name, a class such as {@code systemd}, or one of the constants.
 */
public final class AgentCatalog {
	/** The scope of cluster properties. */
	public static final String PROPERTY = "property";
	/** The scope of the meta attributes of any resource. */
	public static final String RESOURCE = "resource";
	/** The scope of the meta attributes that only clones have. */
	public static final String CLONE = "clone";
	/** The scope of an operation's attributes. */
	public static final String OPERATION = "op";
	/** The scope of what Pacemaker reads from the parameters of any fence device. */
	public static final String FENCER = "fencer";

	/** @param type as in OCF metadata, such as {@code boolean}, or the choices with {@code |} between them */
	public record Parameter(String name, boolean required, String type, Optional<String> byDefault) {
		/** One that the catalog does not have. */
		public static Parameter unknown(String name) {
			return new Parameter(name, false, "string", Optional.empty());
		}

		/** The usual values; empty if it takes any text. */
		public List<String> choices() {
			return type.equals("boolean") ? List.of("true", "false")
					: type.contains("|") ? List.of(type.split("\\|")) : List.of();
		}
	}

	/** An agent's parameters by name, in its own order, and whether it has a promote action. */
	public record Agent(Map<String, Parameter> details, boolean promotable) {
		public Set<String> parameters() {
			return details.keySet();
		}

		public List<String> required() {
			return details.values().stream().filter(Parameter::required).map(Parameter::name).toList();
		}
	}

	private static final Pattern PARAMETER = Pattern.compile("([^!:=]+)(!)?(?::([^=]+))?(?:=(.*))?");
	private static final Map<String, String> LINES = new LinkedHashMap<>();
	/** A design uses few of them, so each line is parsed on demand. */
	private static final Map<String, Agent> AGENTS = new ConcurrentHashMap<>();
	/** In a longer name, two wrong letters are still a slip. */
	private static final int LONG_NAME = 9;
	/** Shorter names differ by one letter all the time: pid, uid, gid. */
	private static final int SHORT_NAME = 4;

	static {
		DataLines.of(AgentCatalog.class, "agents.txt")
				.forEach(line -> LINES.put(line.split("\t", 2)[0].replace("+", ""), line));
	}

	private AgentCatalog() {
	}

	/** The full names, such as {@code ocf:heartbeat:IPaddr2}. Each stack has its own catalog of fence agents. */
	public static List<String> agents() {
		return LINES.keySet().stream().filter(name -> name.contains(":")).toList();
	}

	public static Optional<Agent> of(String agent) {
		return Optional.ofNullable(LINES.get(agent)).map(line -> AGENTS.computeIfAbsent(agent, _ -> read(line)));
	}

	/** What can be set in a scope, by name. Empty if the scope is unknown. */
	public static Map<String, Parameter> parameters(String scope) {
		return of(scope).map(Agent::details)
				.orElseGet(() -> Collections.unmodifiableMap(Help.DECLARED.getOrDefault(scope, Map.of())));
	}

	/** What an agent is for, without a final period. */
	public static Optional<String> help(String agent) {
		return help(agent, "").or(() -> help(agent.split(":", 2)[0], ""));
	}

	/** What a parameter or attribute means, without a final period. */
	public static Optional<String> help(String scope, String name) {
		return Optional.ofNullable(Help.TEXTS.get(scope + " " + name));
	}

	public static Set<String> properties() {
		return parameters(PROPERTY).keySet();
	}

	/** Those of resources and of operations, including the ones that only Pacemaker sets. */
	public static Set<String> metaAttributes() {
		return parameters("meta").keySet();
	}

	/** The parameters of a fence device that Pacemaker reads, whatever the agent. */
	public static Set<String> fencerParameters() {
		return parameters(FENCER).keySet();
	}

	/** The known name that an unknown one is a slip for. Any other unknown name may come from a newer version. */
	public static Optional<String> meant(String name, Collection<String> known) {
		int reach = name.length() >= LONG_NAME ? 2 : name.length() >= SHORT_NAME ? 1 : 0;
		// The catalog lacks some packaged agents, such as pgsqlms.
		if (known.contains(name) || name.startsWith("ocf:heartbeat:") && !AgentNeeds.facts(name, "is").isEmpty()) {
			return Optional.empty();
		}
		return known.stream().filter(word -> Math.abs(word.length() - name.length()) <= reach)
				.filter(word -> Spelling.distance(name, word) <= reach)
				.min(Comparator.comparingInt((String word) -> Spelling.distance(name, word))
						.thenComparing(Comparator.naturalOrder()));
	}

	private static Agent read(String line) {
		String[] fields = line.split("\t");
		Map<String, Parameter> details = new LinkedHashMap<>();
		Stream.of(fields).skip(1).map(AgentCatalog::parameter).forEach(found -> details.put(found.name(), found));
		return new Agent(Collections.unmodifiableMap(details), fields[0].endsWith("+"));
	}

	static Parameter parameter(String field) {
		MatchResult parts = PARAMETER.matcher(field).results().findFirst().orElseThrow();
		return new Parameter(parts.group(1), parts.group(2) != null, Objects.toString(parts.group(3), "string"),
				Optional.ofNullable(parts.group(4)));
	}

	/** A class of its own, so that the checks do not load it. */
	private static final class Help {
		static final Map<String, String> TEXTS = new HashMap<>();
		static final Map<String, Map<String, Parameter>> DECLARED = new HashMap<>();

		static {
			List<String> scopes = List.of();
			for (String line : DataLines.of(AgentCatalog.class, "agent-help.txt")) {
				String[] fields = line.strip().split(" ", 2);
				if (line.startsWith("\t")) {
					Parameter parameter = parameter(fields[0]);
					for (String scope : scopes) {
						TEXTS.put(scope + " " + parameter.name(), fields[1]);
						DECLARED.computeIfAbsent(scope, _ -> new LinkedHashMap<>()).put(parameter.name(), parameter);
					}
				} else {
					scopes = Stream.of(fields[0].split(","))
							.map(name -> LINES.containsKey("ocf:heartbeat:" + name) ? "ocf:heartbeat:" + name : name)
							.toList();
					scopes.forEach(scope -> TEXTS.putIfAbsent(scope + " ", fields[1]));
				}
			}
		}
	}
}
