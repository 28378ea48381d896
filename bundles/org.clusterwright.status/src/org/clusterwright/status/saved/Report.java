package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.saved.SavedStatus.Problem;
import org.clusterwright.status.state.ShownState;

/** Collects what the outputs in one text show, and tells once what several of them show. */
final class Report {
	private static final int MOST_NAMES = 5;

	/** Each can be the cause of those after it. */
	enum Rank {
		ROOT, QUORUM, FENCING, DATA, FAILED, STOPPED, DEGRADED, OVER
	}

	/** A problem while it is put together. */
	static final class Draft {
		Rank rank;
		String kind;
		String what;
		String resource = "";
		String node = "";
		String cause = "This output does not show why.";
		boolean isCauseShown;
		String advice;
		String afterRepair = "";
		String wayBack = "";
		List<String> lines;
		final List<String> stopped = new ArrayList<>();
		OptionalLong time = OptionalLong.empty();

		Draft about(String resourceName, String nodeName) {
			resource = resourceName;
			node = nodeName;
			return this;
		}

		Draft cause(String shown) {
			cause = shown;
			isCauseShown = true;
			return this;
		}

		/** A fact that bears on it but is not the cause. */
		Draft hint(String fact) {
			cause = (fact + " " + cause).strip();
			return this;
		}
	}

	final List<Draft> drafts = new ArrayList<>();
	/** By subject. */
	final Map<String, String> summaries = new LinkedHashMap<>();
	ShownState state = ShownState.NOTHING;
	final List<String> unread = new ArrayList<>();
	int unlisted;
	final Map<String, Set<String>> soundReplicas = new HashMap<>();
	boolean hasAllMinors;
	final Map<String, String> members = new HashMap<>();
	boolean hasAllVotes;
	private final LongStream.Builder times = LongStream.builder();

	Draft add(Rank rank, String kind, String what, String advice, List<String> lines) {
		Draft draft = new Draft();
		draft.rank = rank;
		draft.kind = kind;
		draft.what = what;
		draft.advice = advice;
		draft.lines = lines;
		drafts.add(draft);
		return draft;
	}

	Draft noQuorum(Collection<String> absent, List<String> lines) {
		return add(Rank.QUORUM, "quorum-lost", "There is no quorum"
				+ (absent.isEmpty() ? "." : ": " + subject(absent, "is", "are") + " missing."),
				"Check that the other nodes are up and run the cluster. If so, check the network and firewall "
						+ "between them, and corosync's log on each.", lines);
	}

	void offline(List<String> nodes, List<String> lines) {
		if (!nodes.isEmpty()) {
			add(Rank.DEGRADED, "node-lost", subject(nodes, "is", "are") + " offline.",
					"Unless that is intended, check that the cluster runs there, and read corosync's log. If the "
							+ "machine no longer exists, this is only a left-over entry.", lines)
					.about("", nodes.getFirst());
		}
	}

	void madeAt(String text) {
		Line.time(text).ifPresent(times);
	}

	Optional<SavedStatus> status(String name) {
		Map<Object, Draft> distinct = new LinkedHashMap<>();
		Set<String> unfenced = new HashSet<>();
		drafts.sort(Comparator.comparing(draft -> draft.rank));
		for (Draft draft : drafts) {
			if (draft.rank == Rank.QUORUM) {
				// The quorum tools are read last, and know the votes.
				Draft first = distinct.computeIfAbsent(Rank.QUORUM, _ -> draft);
				first.cause = draft.cause;
				first.isCauseShown = draft.isCauseShown;
				first.lines = Stream.concat(first.lines.stream().limit(2), draft.lines.stream()).toList();
			} else if (draft.rank == Rank.FENCING ? unfenced.add(draft.node) : !draft.kind.equals("node-lost")
					|| !unfenced.contains(draft.node) && !distinct.containsKey(Rank.QUORUM)) {
				distinct.putIfAbsent(draft.what, draft);
			}
		}
		// XML can hold any character.
		List<Problem> problems = distinct.values().stream().map(draft -> new Problem(draft.kind, draft.resource,
				draft.node, VisibleText.of(draft.what), VisibleText.of(draft.cause), draft.isCauseShown,
				VisibleText.of(draft.advice), VisibleText.of(draft.afterRepair),
				draft.lines.stream().distinct().limit(4).map(VisibleText::of).toList(), draft.time,
				draft.rank == Rank.OVER && unread.isEmpty(), draft.stopped, VisibleText.of(draft.wayBack))).toList();
		return summaries.isEmpty() ? Optional.empty() : Optional.of(new SavedStatus(name,
				VisibleText.of(String.join("; ", summaries.values())), problems, times.build().max(), state, unread,
				unlisted, new SavedStatus.Sound(soundReplicas, hasAllMinors, hasAllVotes, members)));
	}

	static String names(Collection<String> names) {
		return names.size() <= MOST_NAMES ? WordList.of(names) : WordList.of(Stream.concat(
				names.stream().limit(MOST_NAMES - 1), Stream.of(names.size() - MOST_NAMES + 1 + " more")).toList());
	}

	static String subject(Collection<String> names, String singular, String plural) {
		return names(names) + " " + (names.size() == 1 ? singular : plural);
	}

	/** Empty without names. */
	static String part(Collection<String> names, String state) {
		return names.isEmpty() ? "" : names(names) + " " + state;
	}

	static String parts(String... parts) {
		return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
	}
}
