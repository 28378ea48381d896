package org.clusterwright.apply;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;

/**
 * A change from one design to another, as an export carries it to a site. The cluster's history tells how far it has
 * come, so the same command goes on from any machine.
 */
public final class CarriedChange {
	private final ClusterChanges changes;
	private final Design earlier;
	private final Design later;
	private final List<JournalEntry> history;

	public CarriedChange(ClusterChanges changes, Design earlier, Design later) throws IOException {
		this.changes = changes;
		this.earlier = earlier;
		this.later = later;
		history = changes.history(later);
	}

	private boolean has(JournalEntry entry, Design design) throws IOException {
		return design.isStoredAs(changes.designOf(later, entry.number()));
	}

	/** Whether the cluster has neither of the two designs, so that the plan has more than was exported. */
	public boolean findsOtherDesign() throws IOException {
		return !history.isEmpty() && !has(history.getLast(), earlier) && !has(history.getLast(), later);
	}

	/** Whether the last thing that anybody has begun is to undo this change. */
	private boolean isGoingBack() throws IOException {
		if (history.isEmpty() || history.getLast().rollback() == 0 || !has(history.getLast(), earlier)) {
			return false;
		}
		for (JournalEntry entry : history.reversed()) {
			if (entry.rollback() == 0) {
				return has(entry, later);
			}
		}
		return false;
	}

	/**
	 * For a run that has no word on its direction: the entry of an unfinished way back, or else empty.
	 *
	 * @throws Refusal if the change was undone, which somebody who merely runs it again would not want to reverse
	 */
	public OptionalInt resumedRollback() throws IOException {
		if (!isGoingBack()) {
			return OptionalInt.empty();
		}
		JournalEntry last = history.getLast();
		if (last.isComplete()) {
			throw new Refusal(RefusalCode.CONSENT, "entry " + last.number() + " of the history has undone this change. "
					+ "To make it again, add --again. Nothing was changed");
		}
		return OptionalInt.of(last.rollback());
	}

	/**
	 * The entry that the way back returns to.
	 *
	 * @throws Refusal unless this change is the last one, since its way back would undo later ones too
	 */
	public int rollback() throws IOException {
		if (isGoingBack()) {
			return history.getLast().rollback();
		}
		if (history.isEmpty() || !has(history.getLast(), later)) {
			throw new Refusal(RefusalCode.UNKNOWN_NAME, "this change is not the last one in the cluster's history, so "
					+ "there is nothing to go back from. If it was made by hand, follow \"Going back\" in change.html");
		}
		for (JournalEntry entry : history.subList(0, history.size() - 1).reversed()) {
			if (entry.isComplete() && has(entry, earlier)) {
				return entry.number();
			}
		}
		throw new Refusal(RefusalCode.UNKNOWN_NAME, "the cluster's history has no entry with the design that this "
				+ "change was exported from. Choose an entry for rollback --to");
	}
}
