package org.clusterwright.dsl.ide;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.Proposals.Kind;
import org.clusterwright.dsl.ide.Proposals.Proposal;
import org.clusterwright.dsl.ide.SlipScanner.Word;
import org.clusterwright.model.catalog.AgentSection;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.NameUse;
import org.clusterwright.model.cib.StatedConstraint;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.conversion.IValueConverterService;

/**
 * Completion in resources and constraints. It goes by the words before the cursor, since the grammar allows any name in
 * most places, and a line that is being typed has no model yet.
 */
final class StatedProposals {
	private static final Set<String> RESOURCES = Set.of("primitive", "template", "group", "clone", "promotable",
			"master", "bundle", "remote");
	private static final Pattern AGENTS = Pattern.compile("(?m)^\\h*+" + AgentSection.NAME + "\\s*+\\{");
	private static final Map<String, String> LINE_STARTS = Map.of(
			"cluster", "primitive template group clone promotable bundle remote order colocation location ticket tag "
					+ "property rsc_defaults op_defaults alert fencing-level",
			"node", "attributes utilization", "fence-device", "op meta", "group", "primitive meta setup",
			"clone|promotable|master", "primitive group meta", "primitive|template|remote",
					"params op meta utilization setup",
			"bundle", "podman docker network storage-mapping primitive meta");

	private final ClusterLanguage language;
	private final String text;
	private final int offset;
	private final String prefix;
	/** The heads of the blocks around the cursor, the innermost first. */
	private final Deque<List<String>> blocks = new ArrayDeque<>();
	private final List<String> line = new ArrayList<>();
	private final List<Proposal> found = new ArrayList<>();

	StatedProposals(ClusterLanguage language, String text, int offset) {
		this.language = language;
		this.text = text;
		this.offset = offset;
		int start = offset;
		while (start > 0 && " \t\r\n{}(".indexOf(text.charAt(start - 1)) < 0) {
			start--;
		}
		prefix = text.substring(start, offset);
		// The last word stands for the one at the cursor. A comment or a string swallows it.
		List<Word> words = new SlipScanner(text.substring(0, start) + " x").words();
		if (!words.isEmpty() && words.getLast().start() > start) {
			words.forEach(this::read);
			line.removeLast();
		}
	}

	private void read(Word word) {
		if (word.text().equals("{")) {
			blocks.push(line.isEmpty() ? List.of("") : List.copyOf(line));
		} else if (word.text().equals("}")) {
			blocks.poll();
		}
		if (word.first() && !word.text().contains("=") || word.text().matches("params|op|meta")) {
			line.clear();
		}
		line.add(word.text());
	}

	private String block() {
		return blocks.isEmpty() || blocks.stream().anyMatch(head -> head.getFirst().equals("configure")) ? ""
				: blocks.peek().getFirst();
	}

	/** Whether no other statement can stand here. */
	boolean isExclusive() {
		return RESOURCES.contains(block()) || block().matches("cluster|node|fence-device") && !line.isEmpty()
				&& StatedSyntax.form(line.getFirst()).isPresent();
	}

	List<Proposal> all() {
		if (line.isEmpty()) {
			LINE_STARTS.entrySet().stream().filter(entry -> block().matches(entry.getKey()))
					.flatMap(entry -> Stream.of(entry.getValue().split(" ")))
					.forEach(word -> add(word, StatedSyntax.form(word).orElse(""), Kind.KEYWORD));
		} else if (isExclusive()) {
			continueLine(line.getFirst());
		}
		return found;
	}

	private void continueLine(String first) {
		if (first.matches("primitive|template") && line.size() == 2) {
			KnownAgents known = known();
			known.agents().forEach(agent -> add(prefix.startsWith("ocf:") ? agent
					: agent.replace(StatedElements.USUAL_PROVIDER, ""), known.help(agent).orElse(""),
					Kind.VALUE));
			add("systemd:", "a systemd unit", Kind.VALUE);
		} else if (first.equals("op") && line.size() == 1) {
			known().operations(StatedElements.fullAgent(agent())).stream().filter(operation -> operation.size() > 1)
					.forEach(operation -> add(operation.get("name") + " " + KnownAgents.pairs(operation),
							"as the agent suggests", Kind.VALUE));
			Stream.of("monitor", "start", "stop", "promote", "demote", SuggestedOperations.WORD)
					.forEach(action -> add(action, "", Kind.VALUE));
		} else if (StatedConstraint.FORMS.containsKey(first)) {
			constraint(first, StatedConstraint.FORMS.get(first));
		} else if (first.equals(SetupClause.WORD)) {
			SetupClause.KEYS.forEach(key -> pair(key, List.of(), ""));
		} else if (!RESOURCES.contains(first)) {
			List<String> scopes = CibStatements.scopes(first, block(), agent());
			KnownAgents known = known();
			scopes.forEach(scope -> known.parameters(scope).values()
					.forEach(parameter -> pair(parameter.name(), parameter.choices(),
					(parameter.required() ? "Required. " : "") + known.help(scope, parameter.name())
							.orElse(""))));
			if (scopes.isEmpty()) {
				attributes(first, List.of());
			}
		}
	}

	private void constraint(String kind, StatedConstraint.Form form) {
		String all = String.join(" ", line);
		boolean wantsNode = line.getLast().matches("prefers|avoids");
		if (prefix.contains(":") && !prefix.contains("=")) {
			(kind.equals("order") ? List.of("promote", "demote", "stop") : List.of("Promoted", "Unpromoted"))
					.forEach(suffix -> add(prefix.split(":", 2)[0] + ":" + suffix, "", Kind.VALUE));
		} else if (wantsNode || line.size() == 1 || line.getLast().matches("then|with|.*:")
				|| all.lastIndexOf('(') > all.lastIndexOf(')')) {
			names(wantsNode);
		} else if (!line.getLast().matches("needs|rule")) {
			Stream.of((form.links() + (kind.equals("location") ? "|rule" : "")).split("\\|"))
					.filter(link -> !link.isEmpty() && !all.matches(".*(=| prefers | avoids | needs ).*"))
					.forEach(link -> add(link, "", Kind.KEYWORD));
			attributes(line.contains("rule") ? "rule" : form.tag(), form.attributes());
		}
	}

	/** Without the unfinished line, the rest of the design can be read. */
	private Optional<Cluster> rest() {
		int end = text.indexOf('\n', offset);
		return language.parse(text.substring(0, text.lastIndexOf('\n', offset - 1) + 1)
				+ (end < 0 ? "" : text.substring(end))).root();
	}

	private String agent() {
		return blocks.peek().size() > 2 ? blocks.peek().get(2) : "";
	}

	/** The section is read by itself, because a design with an unfinished line may not be readable as far as that. */
	private KnownAgents known() {
		Matcher section = AGENTS.matcher(text);
		return KnownAgents.of(section.find()
				? language.parse("cluster c {\n" + text.substring(section.start())).root().orElse(null) : null);
	}

	private void names(boolean nodes) {
		IValueConverterService words = language.injector().getInstance(IValueConverterService.class);
		rest().map(Stacks::effective).flatMap(Stacks::resources)
				.ifPresent(graph -> NameUse.targets(graph.cib(), nodes)
				.forEach((name, target) -> add(words.toString(name, "CibName"),
						(target.tag() + " " + CibView.agent(target)).strip(), Kind.REFERENCE)));
	}

	private void attributes(String tag, List<String> inHead) {
		ConfigFile.CIB.vocabulary().kind(tag).attributes().values().stream()
				.filter(attribute -> !inHead.contains(attribute.name()) && !attribute.name().startsWith("id"))
				.forEach(attribute -> pair(attribute.name(), attribute.name().equals("score")
				? List.of("INFINITY", "-INFINITY") : attribute.choices(), ""));
	}

	private void pair(String name, List<String> choices, String help) {
		if (prefix.startsWith(name + "=")) {
			choices.forEach(choice -> add(name + "=" + choice, "", Kind.VALUE));
		} else if (line.stream().noneMatch(word -> word.startsWith(name + "="))) {
			add(name + "=", help, Kind.PARAMETER);
		}
	}

	private void add(String word, String help, Kind kind) {
		boolean matches = Stream.of(word, word.substring(word.lastIndexOf(':') + 1))
				.anyMatch(start -> start.regionMatches(true, 0, prefix, 0, prefix.length()));
		if (matches) {
			found.add(new Proposal(offset - prefix.length(), prefix.length(), word, word.length(), word, help, help,
					kind, List.of()));
		}
	}
}
