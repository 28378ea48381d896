package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.Shape.Kind;
import org.eclipse.emf.ecore.EObject;

/**
 * A resource that is inside no other, as the constraints diagram shows it: a row for itself and for each resource in
 * it, the tags of its location constraints, and the arrows that lead to it.
 */
final class ConstraintCard {
	/** What a box or a tag says and stands for. The first line of {@code tip} says all of it, without abbreviation. */
	record Label(Kind kind, List<String> lines, boolean optional, Optional<EObject> element, List<String> tip) {
	}

	/** One resource. {@code followsPrevious} is true if it starts after the row above it. */
	record Row(ConstraintCard card, int index, Label label, boolean followsPrevious) {
	}

	/** All constraints between two resources. It points at the one that depends on the other. */
	record Arrow(Row from, Row to, List<Label> tags) {
	}

	private static final int LONGEST_LINE = 44;

	final List<Row> rows = new ArrayList<>();
	final List<Label> locations = new ArrayList<>();
	final List<Arrow> arrows = new ArrayList<>();

	Row add(Label label, boolean followsPrevious) {
		rows.add(new Row(this, rows.size(), label, followsPrevious));
		return rows.getLast();
	}

	static Label box(Kind kind, String name, String detail, EObject element, String description) {
		List<String> lines = Stream.of(name, detail).filter(line -> !line.isEmpty()).map(ConstraintCard::cut).toList();
		return new Label(kind, lines, false, Optional.of(element), List.of(description));
	}

	static Label tag(Kind kind, String text, boolean optional, EObject element, List<String> sentences) {
		return new Label(kind, List.of(cut(text)), optional, Optional.of(element), sentences);
	}

	/** Keeps both ends, because names often differ only in a number at the end. */
	static String cut(String text) {
		int[] letters = text.codePoints().toArray();
		int half = LONGEST_LINE / 2;
		return letters.length <= LONGEST_LINE ? text
				: new String(letters, 0, half) + "\u2026" + new String(letters, letters.length - half + 1, half - 1);
	}
}
