package org.clusterwright.dsl.ide;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Place;

/**
 * Why a value is there, in a field or a native file. {@code what} is the rule of a derived value and the source of a default; for what is written it is empty.
 * {@code inputs} are what a derived value follows from.
 */
public record Reason(Kind kind, String what, Link element, List<Link> inputs) {
	public enum Kind {
		WRITTEN, DERIVED, DEFAULT
	}

	/** An element of the design: "node an-node01", and where the value or else the element is written. */
	public record Link(String title, Optional<Place> place) {
		public Link {
			Objects.requireNonNull(title);
			Objects.requireNonNull(place);
		}

		/** "node an-node01, line 39". */
		public String text() {
			return title + place.map(p -> ", line " + p.line()).orElse("");
		}
	}

	public Reason {
		Objects.requireNonNull(kind);
		Objects.requireNonNull(what);
		Objects.requireNonNull(element);
		inputs = List.copyOf(inputs);
	}

	/** @param link says an element and where it is written */
	public static Reason of(Origin origin, Function<Origin, Link> link) {
		return switch (origin) {
			case Origin.Set set -> new Reason(Kind.WRITTEN, "", link.apply(origin), List.of());
			case Origin.Derived derived -> new Reason(Kind.DERIVED, derived.rule(), link.apply(origin), derived.inputs().stream().map(link).distinct().toList());
			case Origin.Default fixed -> new Reason(Kind.DEFAULT, fixed.source(), link.apply(origin), List.of());
		};
	}

	/** In one sentence. */
	public String sentence() {
		return sentence(UnaryOperator.identity(), Link::text);
	}

	/** The sentence where words and elements are shown in another way, as links perhaps. */
	public String sentence(UnaryOperator<String> words, Function<Link, String> link) {
		return switch (kind) {
			case WRITTEN -> "Set in the design: " + link.apply(element);
			case DERIVED -> "Derived: " + words.apply(what) + "; " + link.apply(element);
			case DEFAULT -> "By default: " + words.apply(what) + "; " + link.apply(element);
		};
	}

	/** The sentence, and a line for each input. */
	public String paragraph() {
		StringBuilder text = new StringBuilder(sentence());
		inputs.forEach(i -> text.append("\n• ").append(i.text()));
		return text.toString();
	}
}
