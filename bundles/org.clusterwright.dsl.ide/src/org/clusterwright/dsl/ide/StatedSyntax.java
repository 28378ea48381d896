package org.clusterwright.dsl.ide;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.ide.SlipScanner.Word;
import org.clusterwright.model.cib.StatedConstraint;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;

/**
 * Gives a resource or constraint that cannot be parsed one error, which shows how it is written. What the parser makes
 * of the text after it is no help.
 */
final class StatedSyntax {
	private StatedSyntax() {
	}

	static List<Finding> explain(String text, List<Finding> findings) {
		Optional<Finding> first = findings.stream()
				.filter(f -> f.code() == Code.SYNTAX || f.code() == Code.UNKNOWN_PARAMETER)
				.min(Comparator.comparingInt(f -> f.place().offset()));
		// A slip is explained already.
		if (first.isEmpty() || first.get().code() == Code.SYNTAX && !first.get().message().contains("not expected")) {
			return findings;
		}
		Place place = first.get().place();
		List<Word> words = new SlipScanner(text).words();
		Set<Word> stated = PairSlips.stated(words);
		// At the start of a line, the fault is that the statement before is not complete.
		List<Word> before = words.stream().filter(word -> word.start() < place.offset()).toList().reversed();
		boolean isWithin = words.stream().filter(word -> word.end() > place.offset()).limit(1)
				.anyMatch(stated::contains);
		return before.stream().takeWhile(stated::contains).flatMap(word -> form(word.text()).stream()).findFirst()
				.filter(_ -> isWithin)
				.map(form -> List.of(Finding.of(Code.SYNTAX, Severity.ERROR, place,
				List.of("This is not expected here; write " + form))))
				.orElse(findings);
	}

	/** How a line that starts with this word is written. */
	static Optional<String> form(String word) {
		return Optional.ofNullable(switch (word) {
			case "primitive", "template" -> "ID AGENT { params NAME=VALUE  op ACTION NAME=VALUE }";
			case "group", "clone", "promotable", "master", "bundle" -> "ID { primitive ... }, with its members inside";
			case "remote" -> "ID { params NAME=VALUE }";
			case "op" -> "ACTION NAME=VALUE ...";
			case "order" -> "[ID:] A[:promote] then B [kind=Optional]";
			case "colocation" -> "[ID:] A with B[:Promoted] [score=N]";
			case "location" -> "[ID:] A prefers NODE [score=N], or avoids NODE, or rule \"EXPRESSION\" score=N";
			case "alert" -> "ID: path=PROGRAM, or 'alerts { mail ADDRESS }'";
			case "ticket", "tag" -> StatedConstraint.FORMS.get(word).example();
			case "params", "meta", "utilization", "attributes", "property", "rsc_defaults", "op_defaults",
					"fencing-level", "cib" -> "NAME=VALUE ...";
			default -> null;
		}).map(rest -> word + " " + rest);
	}
}
