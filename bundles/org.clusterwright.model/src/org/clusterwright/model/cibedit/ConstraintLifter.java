package org.clusterwright.model.cibedit;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.Mistakes;
import org.clusterwright.model.cib.StatedConstraint;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibTerm;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.DesignFactory;

/** The inverse of {@link StatedConstraint}. */
public final class ConstraintLifter {
	private final Spelled spelled;
	private final ConfigElement wanted;
	private final StatedConstraint.Form form;
	private final ConstraintStatement statement = DesignFactory.eINSTANCE.createConstraintStatement();

	private ConstraintLifter(Spelled spelled, ConfigElement wanted, String kind) {
		this.spelled = spelled;
		this.wanted = wanted;
		form = StatedConstraint.FORMS.get(kind);
		statement.setKind(kind);
	}

	/** Absent if no statement says it. */
	public static Optional<ConstraintStatement> lift(Spelled spelled, ConfigElement wanted) {
		return Optional.of(wanted.tag().replace("rsc_", "")).filter(StatedConstraint.FORMS::containsKey)
				.flatMap(kind -> new ConstraintLifter(spelled, wanted, kind).lift());
	}

	private boolean is(String kind) {
		return statement.getKind().equals(kind);
	}

	private Optional<ConstraintStatement> lift() {
		statement.setLabel(spelled.label(wanted));
		if (is("tag")) {
			term(wanted.children().stream().map(ConfigElement::id).toList()).setParenthesized(true);
		} else if (wanted.child("resource_set").isPresent()) {
			sets(wanted.children("resource_set"));
		} else if (wanted.value("rsc-pattern").isPresent()) {
			term(List.of("/" + wanted.value("rsc-pattern").get() + "/"));
		} else {
			IntStream.range(0, form.attributes().size() / 2).forEach(this::subject);
		}
		boolean avoids = is("location") && wanted.value("score").orElse("").startsWith("-");
		wanted.value("node").ifPresent(node -> term(List.of(node)).setLink(avoids ? "avoids" : "prefers"));
		wanted.value("ticket").ifPresent(ticket -> term(List.of(ticket)).setLink("needs"));
		statement.getRules().addAll(spelled.rules(wanted));
		Mistakes mistakes = new Mistakes();
		return StatedConstraint.of(statement, spelled.style, mistakes).filter(_ -> mistakes.all().isEmpty())
				.map(implied -> {
			spelled.corrections(implied, wanted).forEach(pair -> statement.getPairs().add(
					avoids && pair.getKey().equals("score")
							? Spelled.pair("score", CibStatements.value(pair).value().substring(1)) : pair));
			return statement;
		});
	}

	private void subject(int index) {
		boolean startIsImplied = spelled.style != CibStyle.CRM || !wanted.value("first-action").orElse("start")
				.equals("start");
		Optional<String> suffix = wanted.value(form.attributes().get(2 * index + 1))
				.or(() -> wanted.value("first-action").filter(action -> !action.equals("start")))
				.filter(word -> !startIsImplied || !word.equals("start"));
		wanted.value(form.attributes().get(2 * index))
				.ifPresent(id -> term(List.of(id + suffix.map(word -> ":" + word).orElse(""))));
	}

	private void sets(List<ConfigElement> sets) {
		String qualifier = is("order") ? "action" : "role";
		// Two plain names would be a constraint without sets.
		boolean chains = form.attributes().size() == 4 && sets.stream().mapToInt(set -> set.children().size())
				.sum() > 2;
		String openSuffix = null;
		for (ConfigElement set : sets) {
			String suffix = set.value(qualifier).map(word -> ":" + word).orElse("");
			List<String> names = set.children().stream().map(member -> member.id() + suffix).toList();
			boolean parallel = set.value("sequential").equals(Optional.of("false"));
			ConfigElement implied = new ConfigElement(set.tag(), set.origin())
					.set(qualifier, set.value(qualifier).orElse("")).set("sequential", parallel ? "false" : "");
			List<CibPair> pairs = spelled.corrections(implied, set);
			if (chains && !parallel && pairs.isEmpty() && !suffix.equals(openSuffix)) {
				(is("order") ? names : names.reversed()).forEach(name -> term(List.of(name)));
				openSuffix = suffix;
			} else {
				CibTerm term = term(names);
				term.setParenthesized(true);
				term.setPlainSet(!parallel);
				term.getPairs().addAll(pairs);
				openSuffix = null;
			}
		}
	}

	private CibTerm term(List<String> names) {
		CibTerm term = DesignFactory.eINSTANCE.createCibTerm();
		term.setLink(statement.getTerms().isEmpty() ? null : is("order") ? "then" : "with");
		for (String name : names) {
			term.getNames().add(DesignFactory.eINSTANCE.createTextValue());
			term.getNames().getLast().setText(name);
		}
		statement.getTerms().add(term);
		return term;
	}
}
