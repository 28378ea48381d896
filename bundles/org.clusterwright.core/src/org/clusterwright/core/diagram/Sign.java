package org.clusterwright.core.diagram;

import java.util.Objects;
import org.clusterwright.model.findings.Severity;

/**
 * What is so at the moment about one thing of a diagram.
 *
 * @param word to be read at a glance, beside the mark of the severity; may be empty
 * @param text says it in full, in one line or several
 */
public record Sign(Severity severity, String word, String text) {
	public Sign {
		Objects.requireNonNull(severity);
		Objects.requireNonNull(word);
		Objects.requireNonNull(text);
	}

	/** The word for a tag of at most this width in the scene's units, without the details that do not fit. */
	public String wordWithin(int width) {
		String fitting = ShapeStyle.tagWidth(word) <= width ? word : word.replaceFirst(":[^;]*", "");
		// What is wrong comes last: "member, no quorum".
		return ShapeStyle.tagWidth(fitting) <= width ? fitting : fitting.replaceFirst(".*[,;] ", "");
	}
}
