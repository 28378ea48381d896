package org.clusterwright.core.editing.constraints;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Scores;

/** Says a constraint in one line. Attributes that the sentence has no words for follow it. */
record ConstraintSentence(ConstraintDraft draft) {
	String text() {
		DraftPart head = draft.head;
		List<String> subjects = draft.hasSets() ? draft.sets.stream().map(this::set).toList()
				: draft.kind().subjects().stream()
						.map(each -> qualified(head.get(each.qualifier()), head.get(each.resource()))).toList();
		String all = String.join(" and ", subjects);
		return switch (draft.kind()) {
			case ORDER -> order(subjects) + others(head, "symmetrical", "require-all", "score");
			case COLOCATION -> colocation(subjects) + others(head, "node-attribute", "influence");
			case LOCATION -> all + " " + location() + (isExclusive() ? "" : others(head, "resource-discovery"));
			case TICKET -> all + " needs the ticket " + head.get("ticket") + others(head, "loss-policy");
		};
	}

	private String order(List<String> subjects) {
		String kind = draft.head.get("kind");
		return kind.equals("Serialize") ? ConstraintWords.serial(subjects)
				: ConstraintWords.order(subjects) + (kind.equals("Optional") ? " (optional)" : "");
	}

	private String colocation(List<String> subjects) {
		List<String> chain = subjects.size() == 1 ? List.of(subjects.getFirst(), "each other") : subjects;
		if (!draft.head.has("score")) {
			return String.join(" with ", chain);
		}
		int score = Scores.parse(draft.head.get("score"));
		return IntStream.range(1, chain.size())
				.mapToObj(i -> ConstraintWords.colocation(chain.get(i - 1), chain.get(i), score))
				.collect(Collectors.joining("; "));
	}

	private String location() {
		return !draft.hasRules() ? wish(draft.head, draft.head.get("node")) : draft.rules.stream()
				.map(rule -> rule.isOpaque() ? "follows the rule " + rule.get("id-ref") + rule.get("id")
						: wish(rule, "nodes where " + rule.get(DraftPart.CONDITION))
								+ (isNeverPromoted(rule) ? "" : others(rule, "role")))
				.collect(Collectors.joining("; "));
	}

	private static boolean isNeverPromoted(DraftPart rule) {
		return rule.get("role").matches("Promoted|Master") && Scores.parse(rule.get("score")) == -Scores.INFINITY;
	}

	private boolean isExclusive() {
		return draft.head.get("resource-discovery").equals("exclusive");
	}

	private String wish(DraftPart part, String nodes) {
		if (part.has("score-attribute")) {
			return "ranks by " + part.get("score-attribute") + " the " + nodes;
		}
		int score = Scores.parse(part.get("score"));
		if (score == -Scores.INFINITY) {
			return (part != draft.head && isNeverPromoted(part) ? "is never promoted on " : "never runs on ") + nodes;
		}
		return (score < 0 ? "avoids " : isExclusive() ? "runs only on " : score == 0 ? "may run on " : "prefers ")
				+ nodes + (score == 0 ? "" : " (" + part.get("score") + ")");
	}

	private String set(DraftPart set) {
		boolean inTurn = draft.kind() == ConstraintKind.ORDER && !isOff(set, "sequential");
		String members = set.isOpaque() ? "the set " + set.get("id-ref")
				: String.join(inTurn ? ", then " : isOff(set, "require-all") ? " or " : ", ", set.members());
		boolean loose = draft.kind() == ConstraintKind.COLOCATION && isOff(set, "sequential");
		return qualified(set.get(draft.kind().qualifier()), set.members().size() < 2 ? members
				: (loose ? "each of (" : "(") + members + ")") + others(set, "score", "kind", "ordering");
	}

	private static boolean isOff(DraftPart part, String name) {
		return part.has(name) && !CibResource.isTrue(part.get(name));
	}

	private String qualified(String qualifier, String name) {
		if (draft.kind() == ConstraintKind.ORDER) {
			return (qualifier.isEmpty() ? "start" : qualifier) + " " + name;
		}
		return qualifier.matches("|Started") ? name : qualifier.toLowerCase(Locale.ROOT) + " " + name;
	}

	private static String others(DraftPart part, String... names) {
		return Stream.of(names).filter(part::has).map(name -> " [" + name + "=" + part.get(name) + "]")
				.collect(Collectors.joining());
	}
}
