package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;

/** Collects the reasons and notes of a {@link FailoverOutlook}. What holds for several nodes is said once. */
final class FailoverReasons {
	private static final int MOST_NAMED = 6;

	private record Key(FailoverObstacle obstacle, List<String> words) {
	}

	private final Map<Key, Set<String>> found = new LinkedHashMap<>();
	private final Set<String> notes = new LinkedHashSet<>();
	/** The sentences about gaps, each with a clause for a headline. */
	private final Map<String, String> gaps = new LinkedHashMap<>();
	private final Set<String> limits = new LinkedHashSet<>();
	private Optional<String> lastingException = Optional.empty();

	/** One that holds whichever node dies. {@code words} are pairs of a name and what stands for it. */
	void always(FailoverObstacle obstacle, String... words) {
		found.computeIfAbsent(new Key(obstacle, List.of(words)), _ -> new LinkedHashSet<>());
	}

	void ifDead(String node, FailoverObstacle obstacle, String... words) {
		found.computeIfAbsent(new Key(obstacle, List.of(words)), _ -> new LinkedHashSet<>()).add(node);
	}

	void note(String sentence) {
		notes.add(VisibleText.of(sentence));
	}

	/** A gap in a yes, which a warning explains. It stands above all notes. */
	void gap(String clause, String sentence) {
		gaps.put(VisibleText.of(sentence), clause);
	}

	/** A note that is not true of every yes, and so stands above those that are. */
	void limit(String sentence) {
		limits.add(VisibleText.of(sentence));
	}

	/** One that follows from how the cluster is built. The headline has it unless there is a gap. */
	void lastingException(String clause, String sentence) {
		lastingException = Optional.of(clause);
		note(sentence);
	}

	boolean isEmpty() {
		return found.isEmpty();
	}

	/** "a, b and c", or the first few and how many more there are. */
	static String some(List<String> names) {
		return WordList.some(names, MOST_NAMED);
	}

	FailoverOutlook outlook(List<String> members, ActionAdvice advice) {
		List<Reason> reasons = new ArrayList<>();
		found.forEach((key, dead) -> reasons
				.add(key.obstacle().reason(advice, List.copyOf(dead), key.words().toArray(String[]::new))));
		Map<String, Reply> replies = new LinkedHashMap<>();
		for (String node : members) {
			replies.put(node, reasons.stream().filter(r -> r.nodes().isEmpty() || r.nodes().contains(node))
					.map(Reason::reply).min(Comparator.naturalOrder()).orElse(Reply.YES));
		}
		return new FailoverOutlook(reasons,
				Stream.of(gaps.keySet(), limits, notes).flatMap(Set::stream).toList(), replies,
				List.copyOf(gaps.keySet()), gaps.values().stream().findFirst().or(() -> lastingException));
	}
}
