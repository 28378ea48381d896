package org.clusterwright.core.bundle.packing;

import java.util.List;
import java.util.TreeMap;

/**
 * A folder that {@code collect --updates} has filled.
 *
 * @param unchecked the installed packages of which the collector could not tell whether they are current
 */
public record CollectedUpdates(CollectedItems collected, List<String> unchecked) {
	/** The number of package files. */
	public int count() {
		return collected.packages().values().stream().mapToInt(List::size).sum();
	}

	/** The same for every copy of the folder, and different for any other collection. */
	public String identity() {
		return new TreeMap<>(collected.sums()).toString();
	}

	/** A sentence without a full stop, for a list that is not empty. */
	public String uncheckedSentence() {
		return "not checked: whether there are updates for " + String.join(", ", unchecked) + ". The repositories "
				+ "have neither the installed version nor an update that could be collected";
	}
}
