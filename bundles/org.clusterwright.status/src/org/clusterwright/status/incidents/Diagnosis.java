package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.status.state.NodeCondition;

/**
 * The whole answer: how things stand, what is still wrong, and what is over.
 *
 * @param standing a sentence for the end of the logs, and one for each saved status
 * @param verdicts those from logs are in the order of time
 * @param unusual  the errors that stand out, and belong to no verdict
 * @param starts   what started elsewhere after each loss of a node
 * @param down     the resources that run nowhere, or are promoted nowhere
 * @param stopped  more of them, of which the evidence does not show whether that is meant
 * @param gaps     what the saved statuses leave open
 * @param moves    in the order of time
 */
public record Diagnosis(List<String> standing, List<IncidentVerdict> verdicts, List<IncidentVerdict.Quote> unusual,
		String unusualAdvice, List<ResourceStart> starts, List<String> down, List<String> stopped,
		Map<String, NodeCondition> nodes, Gaps gaps, List<Move> moves) {
	public static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), List.of(), "", List.of(), List.of(),
			List.of(), Map.of(), Gaps.NONE, List.of());
	/** A log without dates counts from 1970. */
	private static final long UNDATED_MILLIS = 10 * 365 * 86_400_000L;
	private static final long FOLLOWS_MILLIS = 600_000;
	private static final long SAME_LOSS_MILLIS = 60_000;

	/**
	 * @param unreadLines       the lines that were not understood
	 * @param unlistedInstances the instances of resources that are configured and enabled, but not listed
	 */
	public record Gaps(int unreadLines, int unlistedInstances) {
		public static final Gaps NONE = new Gaps(0, 0);
	}

	/** With another sentence about how things stand, such as on what could not be read. */
	public Diagnosis with(String sentence) {
		return new Diagnosis(Stream.concat(standing.stream(), Stream.of(sentence)).toList(), verdicts, unusual,
				unusualAdvice, starts, down, stopped, nodes, gaps, moves);
	}

	public Diagnosis withAdvice(UnaryOperator<String> change) {
		return new Diagnosis(standing, verdicts.stream().map(each -> each.withAdvice(change.apply(each.advice())))
				.toList(), unusual, unusualAdvice, starts, down, stopped, nodes, gaps, moves);
	}

	/** The story with the verdicts' answer to what came back, and when. */
	public LogStory revise(LogStory story) {
		List<LogStory.Step> steps = new ArrayList<>(story.steps().stream()
				.flatMap(step -> starts.stream().filter(start -> start.isToldBy(story, step)).findFirst()
						.map(start -> start.revise(step).stream()).orElseGet(() -> Stream.of(step))).toList());
		if (!story.about().kind().equals("node")) {
			return new LogStory(story.about(), story.isOver(), steps);
		}
		String node = story.about().name();
		LogStory.Step first = steps.getFirst();
		boolean isMember = nodes.keySet().stream()
				.anyMatch(name -> nodes.get(name) == NodeCondition.MEMBER && LogFilter.isWanted(node, List.of(name)));
		// Nodes that die together look the same to the last one, so it takes a later sign of life.
		if (isMember && isOnlyMissedByLostNode(story)) {
			steps.set(0, new LogStory.Step(first.text() + ", but only to a node that was cut off", first.event(),
					first.seconds()));
		}
		return new LogStory(story.about(), story.isOver() || isMember, steps);
	}

	/** A node that is cut off logs the loss of all others, although they are well. */
	private boolean isOnlyMissedByLostNode(LogStory story) {
		List<IncidentVerdict> losses = verdicts.stream().filter(each -> each.subject().isMembership()
				&& Math.abs(each.time() - story.begin()) <= SAME_LOSS_MILLIS).toList();
		// A loss that the cluster itself has seen has a verdict of its own, or a fencing. A node that is
		// seen to join again may have been dead meanwhile.
		return !losses.isEmpty() && story.steps().getFirst().event().rule().id().equals("peer-silent")
				&& story.steps().stream().noneMatch(step -> step.event().rule().id().matches(".*fenc.*|node-back"))
				&& losses.stream().noneMatch(loss -> LogFilter.isWanted(story.about().name(),
						List.of(loss.subject().node())));
	}

	/** Whether nothing is known to be wrong or out of service, and no status leaves that open. */
	public boolean isCalm() {
		return down.isEmpty() && stopped.isEmpty() && stillWrong().isEmpty() && gaps.equals(Gaps.NONE);
	}

	/** What is down comes before the trouble of other resources, and what no rule knows comes last. */
	public List<IncidentVerdict> stillWrong() {
		// Why it cannot start now matters more than why it stopped.
		Set<String> unstarted = verdicts.stream().filter(each -> !each.isOver() && each.kind().equals("start-failed")
				&& each.certainty() == IncidentVerdict.Certainty.SHOWN).map(each -> each.subject().resource())
				.collect(Collectors.toSet());
		return arranged(false).stream().sorted(Comparator
				.comparing((IncidentVerdict each) -> each.kind().equals(IncidentVerdict.COMPLAINT))
				.thenComparing(each -> !down.isEmpty() && !each.subject().resource().isEmpty()
						&& !each.subject().isMembership() && !down.contains(each.subject().resource()))
				.thenComparing(each -> each.kind().equals("monitor-failed")
						&& unstarted.contains(each.subject().resource()))).toList();
	}

	public List<IncidentVerdict> over() {
		return arranged(true);
	}

	/**
	 * The latest first, but a cause above what followed from it. Repeats are folded into the first one, except for the
	 * loss of a node that is still away, and for an old failure that was over before the scheduler repeated it.
	 */
	private List<IncidentVerdict> arranged(boolean isOver) {
		Map<String, IncidentVerdict> folded = new LinkedHashMap<>();
		withoutEchoes().forEach(verdict -> folded.merge((verdict.subject().isMembership() && !verdict.isOver())
				+ " " + (verdict.course().times() == 1 && verdict.course().over() < verdict.end() - FOLLOWS_MILLIS)
				+ verdict.what().replaceAll(" [0-9.]+ m?s\\b", "")
				+ (verdict.certainty() == IncidentVerdict.Certainty.UNKNOWN ? "" : verdict.cause()
				.replaceAll("[0-9]+", "")),
				verdict, Diagnosis::fold));
		List<List<IncidentVerdict>> groups = new ArrayList<>();
		long together = Long.MIN_VALUE;
		for (IncidentVerdict verdict : folded.values().stream().filter(each -> each.isOver() == isOver).toList()) {
			if (verdict.time() > together) {
				groups.add(new ArrayList<>());
			}
			groups.getLast().add(verdict);
			// What begins before an incident is over may follow from it.
			together = Math.max(together, Math.min(verdict.course().over() + IncidentVerdict.MOMENT,
					verdict.time() < UNDATED_MILLIS ? IncidentVerdict.NEVER : verdict.time() + FOLLOWS_MILLIS));
		}
		groups.sort(Comparator.comparingLong(group -> -group.stream().mapToLong(IncidentVerdict::end).max()
				.orElseThrow()));
		return groups.stream().flatMap(List::stream).toList();
	}

	/** A failed check adds nothing to a restart that fails in the same way. */
	private Stream<IncidentVerdict> withoutEchoes() {
		Function<IncidentVerdict, List<Object>> failure = each ->
				List.of(each.subject().resource(), each.subject().node(),
				each.cause(), each.course().over());
		Set<List<Object>> starts = verdicts.stream().filter(each -> each.kind().equals("start-failed")).map(failure)
				.collect(Collectors.toSet());
		return verdicts.stream()
				.filter(each -> !each.kind().equals("monitor-failed") || !starts.contains(failure.apply(each)));
	}

	/** Only the later failure of a resource may still need a cleanup. */
	private static IncidentVerdict fold(IncidentVerdict first, IncidentVerdict next) {
		return first.with(new IncidentVerdict.Course(first.time(), next.end(), next.course().over(), next.course()
				.outcome(),
				first.course().times() + next.course().times()))
				.withAdvice((first.subject().resource().isEmpty() ? first : next).advice());
	}
}
