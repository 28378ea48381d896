package org.clusterwright.core.editing.constraints;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/** The fields of a constraint, what each offers, and what is wrong with their values. */
public final class ConstraintForm {
	/** {@code name} is the attribute in the CIB. Only an {@code open} field takes other values than its choices. */
	public record Input(DraftPart part, String name, String label, List<String> choices, boolean open) {
		public String value() {
			return part.get(name);
		}
	}

	/** Fields that stand side by side. The line of a set or a rule can be removed. */
	public record Line(List<Input> inputs, Optional<DraftPart> removable) {
	}

	private static final List<String> SCORES = List.of("INFINITY", "100", "0", "-100", "-INFINITY");
	private static final List<String> RULES = List.of("not_defined pingd or pingd lte integer 0", "site eq east",
			"date-spec hours=9-16 weekdays=1-5");
	private static final Map<String, String> LABELS = Map.of("rsc", "Resource", "with-rsc", "With", "id", "ID",
			"id-ref", "Same as", DraftPart.MEMBERS, "Resource set", DraftPart.CONDITION, "Rule");

	private final List<String> resources = new ArrayList<>();
	private final List<String> nodes = new ArrayList<>();
	private final CibView cib;

	public ConstraintForm(EffectiveCluster cluster) {
		ResourceGraph graph = Stacks.resources(cluster).orElseThrow();
		cib = graph.cib();
		cib.section("nodes").forEach(node -> node.value("uname").ifPresent(nodes::add));
		for (CibResource resource : graph.resources()) {
			// A constraint names a clone or a bundle, and not what is in it.
			if (resource.parent().isEmpty() || resource.top().isGroup()) {
				resources.add(resource.id());
			}
			resource.meta("remote-node").ifPresent(nodes::add);
			if (resource.agent().equals("ocf:pacemaker:remote")) {
				nodes.add(resource.id());
			}
		}
		cib.section("tags").forEach(tag -> resources.add(tag.id()));
		resources.sort(String.CASE_INSENSITIVE_ORDER);
	}

	public List<Line> lines(ConstraintDraft draft) {
		DraftPart head = draft.head;
		List<Line> lines = new ArrayList<>();
		if (!draft.hasSets()) {
			draft.kind().subjects().forEach(each -> lines.add(line(head, false,
					each.resource() + " " + each.qualifier() + (draft.hasRules() ? "?" : ""))));
		}
		draft.sets.forEach(set -> lines.add(line(set, true, switch (draft.kind()) {
			case ORDER -> "members action sequential require-all kind? score?";
			case COLOCATION -> "members role sequential score?";
			default -> "members role";
		})));
		draft.rules.forEach(rule -> lines.add(line(rule, true, "condition score role score-attribute")));
		if (!draft.hasRules()) {
			lines.add(line(head, false, switch (draft.kind()) {
				case ORDER -> "kind symmetrical score? require-all?";
				case COLOCATION -> "score node-attribute influence?";
				case LOCATION -> "node score";
				case TICKET -> "ticket loss-policy";
			}));
		}
		lines.add(line(head, false, draft.kind() == ConstraintKind.LOCATION ? "id resource-discovery" : "id"));
		return lines;
	}

	/** A name with a question mark is rare, and only has a field where it is in use. */
	private Line line(DraftPart part, boolean removable, String names) {
		List<Input> inputs = Stream.of((removable && part.isOpaque() ? "id-ref? id? score? role?" : names).split(" "))
				.filter(name -> !name.endsWith("?") || part.has(name.replace("?", "")))
				.map(name -> input(part, name.replace("?", ""))).toList();
		return new Line(inputs, Optional.of(part).filter(_ -> removable));
	}

	private Input input(DraftPart part, String name) {
		String word = name.replaceFirst(".*-(action|role)$", "$1");
		List<String> fixed = switch (word) {
			case "action" -> List.of("start", "promote", "demote", "stop");
			case "role" -> List.of("", "Started", "Promoted", "Unpromoted");
			case "kind" -> List.of("", "Mandatory", "Optional", "Serialize");
			case "symmetrical", "sequential", "require-all", "influence" -> List.of("", "true", "false");
			case "loss-policy" -> List.of("", "stop", "demote", "fence", "freeze");
			case "resource-discovery" -> List.of("", "always", "never", "exclusive");
			case "id-ref" -> List.of(part.get(name));
			default -> List.of();
		};
		List<String> choices = switch (name) {
			case "rsc", "with-rsc", "first", "then", DraftPart.MEMBERS -> resources;
			case "node" -> nodes;
			case "score" -> SCORES;
			case DraftPart.CONDITION -> RULES;
			case "ticket" -> cib.section("constraints").stream().flatMap(each -> each.value(name).stream()).toList();
			default -> fixed.isEmpty() ? fixed : Stream.concat(fixed.stream(), Stream.of(part.get(name))).toList();
		};
		String label = word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).replace('-', ' ');
		return new Input(part, name, LABELS.getOrDefault(name, label), choices.stream().distinct().toList(),
				fixed.isEmpty());
	}

	/** What Pacemaker assumes where a field is empty, if that is one of its choices. */
	public static Optional<String> assumed(Input input) {
		return Optional.ofNullable(switch (input.name()) {
			case "action" -> "start";
			case "kind" -> input.part().has("score") ? null : "Mandatory";
			case "sequential", "require-all" -> "true";
			case "loss-policy" -> "stop";
			case "resource-discovery" -> "always";
			default -> null;
		});
	}

	/** What the user has to do before the draft can be applied. */
	public Optional<String> problem(ConstraintDraft draft) {
		List<String> named = draft.kind().subjects().stream()
				.map(each -> draft.head.get(each.resource()) + ":" + draft.head.get(each.qualifier())).toList();
		return lines(draft).stream().flatMap(line -> line.inputs().stream()).map(input -> problem(draft, input))
				.filter(problem -> !problem.isEmpty()).findFirst()
				.or(() -> Optional.of("Choose two different resources.")
						.filter(_ -> !draft.hasSets() && Set.copyOf(named).size() < named.size()));
	}

	private String problem(ConstraintDraft draft, Input input) {
		String value = input.value();
		DraftPart part = input.part();
		if (value.isEmpty()) {
			return missing(draft, input);
		}
		if (input.name().equals("score") && (part.has("score-attribute") || part == draft.head && part.has("kind"))) {
			return "Clear either the score or the " + (part.has("kind") ? "kind." : "score attribute.");
		}
		return !part.isChanged(input.name()) ? "" : switch (input.name()) {
			case "rsc", "with-rsc", "first", "then" -> draft.kind() == ConstraintKind.LOCATION && value.matches("/.+/")
					? "" : unknown(List.of(value));
			case DraftPart.MEMBERS -> part.members().isEmpty() ? missing(draft, input) : unknown(part.members());
			case "node" -> nodes.contains(value) ? "" : "There is no node '" + value + "'. Choose one from the list.";
			case "score" -> value.matches("(?i)[+-]?(\\d{1,9}|inf|infinity)") ? ""
					: "Enter a whole number, INFINITY or -INFINITY as the score.";
			case "id" -> !value.matches("[A-Za-z_][\\w.-]*")
					? "Start the ID with a letter, and use letters, digits, '_', '-' and '.'."
					: cib.root().all().anyMatch(other -> other.id().equals(value))
							? "The ID '" + value + "' is taken. Enter another, or none for the usual one." : "";
			case DraftPart.CONDITION -> unreadable(part);
			default -> "";
		};
	}

	private static String missing(ConstraintDraft draft, Input input) {
		return switch (input.name()) {
			case "rsc" -> "Choose a resource.";
			case "with-rsc", "first", "then" -> "Choose a resource for '" + input.label() + "'.";
			case DraftPart.MEMBERS -> "Choose the resources of each set.";
			case DraftPart.CONDITION -> "Enter a rule. The list has examples.";
			case "node" -> "Choose a node, or use a rule.";
			case "ticket" -> "Enter the name of the ticket.";
			case "score" -> draft.kind() == ConstraintKind.LOCATION && !input.part().has("score-attribute")
					|| draft.kind() == ConstraintKind.COLOCATION && !draft.hasSets() ? "Enter a score." : "";
			default -> "";
		};
	}

	private String unknown(List<String> names) {
		return names.stream().filter(name -> !resources.contains(name)
				&& cib.resources().stream().noneMatch(resource -> resource.id().equals(name))).findFirst()
				.map(name -> "There is no resource '" + name + "'. Choose one from the list.")
				.orElse(Set.copyOf(names).size() < names.size() ? "Name each resource only once in a set." : "");
	}

	private static String unreadable(DraftPart rule) {
		try {
			return rule.build().all().anyMatch(part -> part.tag().matches("(op|rsc)_expression"))
					? "Test a node attribute or the date; 'op' and 'resource' are only for defaults." : "";
		} catch (IllegalArgumentException wrong) {
			return "Correct the rule: " + wrong.getMessage() + ".";
		}
	}
}
