package org.clusterwright.core.editing.nativeedit;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;

/** Which of its ways each change takes; none where it may be a consequence of the others. */
@FunctionalInterface
interface ChangeSelection {
	/** What the design has no words for is kept as it is beside the others. */
	ChangeSelection WIDER = change -> first(change, Reach.HERE).or(() -> first(change, Reach.WIDER)).or(() -> first(change, Reach.RAW));
	/** Only what the design has no words for is kept as it is. */
	ChangeSelection PARTLY_RAW = change -> first(change, Reach.HERE).or(() -> first(change, Reach.RAW));
	ChangeSelection RAW = change -> first(change, Reach.RAW).or(() -> first(change, Reach.HERE));

	Optional<DesignChange> of(NativeChange change);

	/** The way of this rank among those that change only what the file says, or the last of them. */
	static ChangeSelection here(int rank) {
		return change -> {
			List<DesignChange> ways = all(change, Reach.HERE);
			return ways.isEmpty() ? Optional.empty() : Optional.of(ways.get(Math.min(rank, ways.size() - 1)));
		};
	}

	static List<DesignChange> all(NativeChange change, Reach reach) {
		return change.ways().stream().filter(w -> w.reach() == reach).toList();
	}

	private static Optional<DesignChange> first(NativeChange change, Reach reach) {
		return all(change, reach).stream().findFirst();
	}
}
