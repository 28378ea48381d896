package org.clusterwright.core.output.write;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** What writing a tree does to a directory: told before ({@link TreeWriter#compare}) and after ({@link TreeWriter#write}) in the same words. */
public sealed interface TreeUpdate {

	/** Nothing is written. {@code reason} says why and what to do instead, for the user. */
	record Refused(Cause cause, String reason) implements TreeUpdate {
		public Refused {
			Objects.requireNonNull(cause);
			Objects.requireNonNull(reason);
		}
	}

	enum Cause {
		/** The directory holds the files of another cluster. */
		OTHER_CLUSTER,
		/** The directory is not empty and no tree. */
		NOT_A_TREE,
		/** There is no such place, or it cannot be written. */
		PLACE
	}

	/**
	 * The files of the run by what becomes of them, as paths below the directory, sorted. Nothing that a user wrote is lost: {@code kept} and {@code foreign} stay.
	 *
	 * @param files how many files the design has there
	 * @param added were not there
	 * @param replaced were there as an earlier run wrote them, and are different now
	 * @param removed were written by an earlier run and are not in the design any more
	 * @param kept were edited or made by hand, so that the design's text is not written there
	 * @param aside were edited by hand too, but are replaced, since that was asked for: each with the path that its old version has now, below {@link TreeWriter#ASIDE}
	 * @param foreign everything else that is not ours; a directory of which nothing is ours is named once, with a slash at its end
	 */
	record Changes(Path directory, int files, List<String> added, List<String> replaced, List<String> removed, List<String> kept, SortedMap<String, String> aside, List<String> foreign) implements TreeUpdate {
		public Changes {
			Objects.requireNonNull(directory);
			added = List.copyOf(added);
			replaced = List.copyOf(replaced);
			removed = List.copyOf(removed);
			kept = List.copyOf(kept);
			aside = Collections.unmodifiableSortedMap(new TreeMap<>(aside));
			foreign = List.copyOf(foreign);
		}

		/** Whether the directory is already as it should be. */
		public boolean isNone() {
			return added.isEmpty() && replaced.isEmpty() && removed.isEmpty() && aside.isEmpty();
		}
	}
}
