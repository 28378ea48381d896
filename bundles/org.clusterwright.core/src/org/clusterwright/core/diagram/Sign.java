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
}
