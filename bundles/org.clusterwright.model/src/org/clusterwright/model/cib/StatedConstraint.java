package org.clusterwright.model.cib;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.CibTerm;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;

/** The element that a constraint or a tag stands for. */
public final class StatedConstraint {
	/** How a kind of constraint is written, and the attributes for the name and suffix of each term. */
	public record Form(String tag, String links, String example, List<String> attributes) {
	}

	public static final Map<String, Form> FORMS = Map.of(
			"order", new Form("rsc_order", "then", "A then B", List.of("first", "first-action", "then", "then-action")),
			"colocation", new Form("rsc_colocation", "with", "A with B",
					List.of("rsc", "rsc-role", "with-rsc", "with-rsc-role")),
			"location", new Form("rsc_location", "prefers|avoids", "A prefers NODE, A avoids NODE or A rule \"...\"",
					List.of("rsc", "role", "node")),
			"ticket", new Form("rsc_ticket", "needs", "A needs TICKET", List.of("rsc", "rsc-role", "ticket")),
			"tag", new Form("tag", "", "NAME: (A B)", List.of()));

	private static final List<String> ACTIONS = List.of("start", "promote", "demote", "stop");
	private static final List<String> ROLES = List.of("Started", "Promoted", "Unpromoted", "Stopped", "Master",
			"Slave");

	private final ConstraintStatement statement;
	private final StatedAttributes attributes;
	private final Form form;
	private final ConfigElement element;
	private final List<CibTerm> terms;
	/** The terms that name resources, and not a node or a ticket. */
	private final List<CibTerm> subjects;

	private StatedConstraint(ConstraintStatement statement, StatedAttributes attributes) {
		this.statement = statement;
		this.attributes = attributes;
		form = FORMS.get(statement.getKind());
		element = StatedAttributes.element(form.tag(), statement, statement.getLabel());
		terms = statement.getTerms();
		boolean endsInOther = is("ticket") || is("location") && statement.getRules().isEmpty();
		subjects = endsInOther && !terms.isEmpty() ? terms.subList(0, terms.size() - 1) : terms;
	}

	/** With empty IDs where they are the usual ones. Absent if the statement does not have the form of its kind. */
	public static Optional<ConfigElement> of(ConstraintStatement statement, CibStyle style, Mistakes mistakes) {
		StatedConstraint reader = new StatedConstraint(statement, new StatedAttributes(style, mistakes));
		if (!reader.isWellFormed()) {
			mistakes.add(statement, "write " + statement.getKind() + " " + reader.form.example());
			return Optional.empty();
		}
		return Optional.of(reader.read());
	}

	private boolean is(String kind) {
		return statement.getKind().equals(kind);
	}

	private boolean isWellFormed() {
		if (subjects.isEmpty() || terms.stream().anyMatch(term -> term.getNames().isEmpty())
				|| !IntStream.range(1, terms.size()).allMatch(i -> String.valueOf(terms.get(i).getLink())
						.matches(is("order") || i == subjects.size() ? form.links() : "with"))) {
			return false;
		}
		if (is("order") || is("colocation")) {
			return terms.size() > 1 || terms.getFirst().isParenthesized();
		}
		return is("tag") ? statement.getLabel() != null && terms.size() == 1
				: terms.size() == subjects.size() || !terms.getLast().isParenthesized();
	}

	private ConfigElement read() {
		if (is("tag")) {
			terms.getFirst().getNames().forEach(name -> refer(element, "obj_ref", name));
		} else if (subjects.size() > form.attributes().size() / 2 || subjects.stream()
				.anyMatch(CibTerm::isParenthesized)) {
			sets();
		} else {
			IntStream.range(0, subjects.size()).forEach(this::subject);
		}
		if (terms.size() > subjects.size()) {
			element.set(form.attributes().getLast(), text(terms.getLast().getNames().getFirst()));
		}
		if (is("colocation") || is("location") && terms.size() > subjects.size()) {
			element.set("score", "INFINITY");
		}
		attributes.set(element, statement.getPairs());
		if ("avoids".equals(terms.getLast().getLink())) {
			element.attributes().computeIfPresent("score",
					(_, score) -> score.map(v -> v.replaceFirst("^[+-]?", "-")));
		}
		attributes.addRules(element, statement.getRules());
		return element;
	}

	private void subject(int index) {
		TextValue name = terms.get(index).getNames().getFirst();
		if (is("location") && text(name).value().matches("/.*/")) {
			element.set("rsc-pattern", text(name).map(v -> v.substring(1, v.length() - 1)));
			return;
		}
		String qualifier = form.attributes().get(2 * index + 1);
		element.set(form.attributes().get(2 * index), id(name));
		// Left out, then-action would be the same as first-action.
		if (is("order") && (attributes.style() != CibStyle.CRM || !element.value("first-action").orElse("start")
				.equals("start"))) {
			element.set(qualifier, "start");
		}
		suffix(name).ifPresent(suffix -> element.set(qualifier, new Effective<>(suffix, text(name).origin())));
	}

	/** Plain names in a row share a set. In a colocation's set the later member follows the earlier. */
	private void sets() {
		String qualifier = is("order") ? "action" : "role";
		boolean open = false;
		for (CibTerm term : subjects) {
			Optional<String> suffix = suffix(term.getNames().getFirst());
			if (!open || term.isParenthesized() || !element.children().getLast().value(qualifier).equals(suffix)) {
				element.add("resource_set", element.origin()).set("id", "");
			}
			ConfigElement set = element.children().getLast();
			open = !term.isParenthesized();
			if (term.isParenthesized() && !term.isPlainSet()) {
				set.set("sequential", "false");
			}
			suffix.ifPresent(value -> set.set(qualifier, value));
			attributes.set(set, term.getPairs());
			for (TextValue name : term.getNames()) {
				if (!suffix(name).equals(suffix)) {
					attributes.mistakes().add(text(name).origin(), name.getText(),
							"all in a set have one " + qualifier);
				}
				refer(set, "resource_ref", name);
			}
			if (open && is("colocation")) {
				set.children().addFirst(set.children().removeLast());
			}
		}
	}

	private static void refer(ConfigElement parent, String tag, TextValue name) {
		parent.add(tag, text(name).origin()).set("id", id(name));
	}

	private static Effective<String> text(TextValue name) {
		return Effective.set(Objects.toString(name.getText(), ""), name, Literals.TEXT_VALUE__TEXT);
	}

	private static Effective<String> id(TextValue name) {
		return text(name).map(v -> v.split(":", 2)[0]);
	}

	private Optional<String> suffix(TextValue name) {
		Optional<String> suffix = Stream.of(text(name).value().split(":", 2)).skip(1).findFirst();
		List<String> allowed = is("order") ? ACTIONS : ROLES;
		suffix.filter(word -> !allowed.contains(word))
				.ifPresent(word -> attributes.mistakes()
				.add(text(name).origin(), word, "write one of " + String.join(", ", allowed.subList(0, 4))));
		return suffix.filter(allowed::contains);
	}
}
