package org.clusterwright.core.imports.merge;

import java.util.List;

/**
 * Something that the user can take into the design or leave.
 *
 * @param mismatches  what taking it resolves; never empty
 * @param alsoChanges generated files that were not among the sources and change as well
 * @param takeable    false if no edit was found, so that the user has to change the design by hand
 */
public record Difference(String title, List<Mismatch> mismatches, List<String> alsoChanges, boolean takeable) {

	public Difference {
		mismatches = List.copyOf(mismatches);
		alsoChanges = List.copyOf(alsoChanges);
	}
}
