package org.clusterwright.core.imports;

import java.util.Locale;
import java.util.Optional;
import org.clusterwright.model.findings.Place;

/**
 * What became of one line of an imported file.
 *
 * @param place       the line in the file, without its line break
 * @param explanation never contains a password
 * @param design      the part of the design's text that generates it
 */
public record ImportedLine(Place place, Outcome outcome, String explanation, Optional<Place> design) {
	/** In ascending order of the attention they need. A line that says several things has the highest of their outcomes. */
	public enum Outcome {
		/** Not in the design, and installing the design does not touch it. */
		LEFT_ALONE,
		/** Follows from the design without being written there. */
		DERIVED,
		/** Written in the design. */
		UNDERSTOOD,
		/** In the design as raw text. */
		KEPT_RAW,
		/** Another file says otherwise and was used. */
		CONTRADICTED,
		/** The design does not generate it. */
		LEFT_OUT;

		/** {@code kept raw}. */
		public String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', ' ');
		}
	}
}
