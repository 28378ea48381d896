package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

import org.clusterwright.apply.run.Journal.Recorded;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.dsl.ide.ClusterLanguage;

/**
 * Finds the applies that an old copy of the design would take back. Nobody raises versions reliably, so a design is
 * taken to come from the entry whose text is most like its own.
 */
final class LaterApplies {
	private LaterApplies() {
	}

	/**
	 * @param journal oldest first
	 * @param changes from the design that was applied last to this one
	 * @param isOwn   whether an entry is the user's own work
	 * @return the latest first
	 */
	static List<Undone> undone(ClusterLanguage language, List<Recorded> journal, Design design, List<Change> changes,
			Predicate<JournalEntry> isOwn) {
		int origin = origin(journal, design.textWithoutPasswords());
		List<Undone> undone = new ArrayList<>();
		List<Change> left = new ArrayList<>(changes);
		Map<String, List<ConfigurationOutline>> outlines = new HashMap<>();
		Function<Recorded, List<ConfigurationOutline>> outline = recorded -> outlines.computeIfAbsent(recorded.design(),
				text -> DesignOutline.of(language.parse(text)));
		Optional<Recorded> current = journal.reversed().stream().filter(one -> one.entry().isComplete()).findFirst();
		for (int i = journal.size() - 1; i > origin && !left.isEmpty(); i--) {
			List<ConfigurationOutline> after = outline.apply(journal.get(i));
			List<Change> made = OutlineDifference.between(outline.apply(journal.get(i - 1)), after);
			List<Change> taken = left.stream().filter(change -> change.coversAny(made)).toList();
			left.removeAll(taken);
			JournalEntry entry = journal.get(i).entry();
			if (!taken.isEmpty()) {
				// An old copy cannot have later work, and one that does nothing but go one apply back is a rollback.
				boolean isDeliberate = !entry.isComplete() || taken.size() == changes.size()
						|| keepsAny(changes, OutlineDifference.between(after, outline.apply(current.orElseThrow())));
				undone.add(undone(entry, isOwn.test(entry), isDeliberate, taken));
			}
		}
		return undone;
	}

	private static boolean keepsAny(List<Change> changes, List<Change> laterWork) {
		return laterWork.stream()
				.anyMatch(work -> changes.stream().noneMatch(change -> change.coversAny(List.of(work))));
	}

	private static Undone undone(JournalEntry entry, boolean isOwn, boolean isDeliberate, List<Change> taken) {
		Undone.Kind kind = Undone.Kind.APPLY;
		if (isOwn) {
			kind = isDeliberate ? Undone.Kind.OWN_APPLY : Undone.Kind.OLD_COPY;
		}
		String what = (isOwn ? "your own " : "") + "apply " + entry.number() + ", by " + entry.who() + " at "
				+ entry.started();
		return new Undone(kind, what, entry.who(), entry.started(), Change.texts(taken));
	}

	/** Of several that are equally near, the latest. */
	private static int origin(List<Recorded> journal, String text) {
		Map<String, Integer> own = wordPairs(text);
		int nearest = 0;
		int least = Integer.MAX_VALUE;
		for (int i = 0; i < journal.size(); i++) {
			Map<String, Integer> counts = wordPairs(journal.get(i).design());
			own.forEach((pair, count) -> counts.merge(pair, -count, Integer::sum));
			int distance = counts.values().stream().mapToInt(Math::abs).sum();
			if (distance <= least) {
				least = distance;
				nearest = i;
			}
		}
		return nearest;
	}

	/** Pairs show what has moved, and words make the layout count for nothing. */
	private static Map<String, Integer> wordPairs(String text) {
		String[] words = text.strip().split("\\s+");
		Map<String, Integer> counts = new HashMap<>();
		for (int i = 1; i < words.length; i++) {
			counts.merge(words[i - 1] + " " + words[i], 1, Integer::sum);
		}
		return counts;
	}
}
