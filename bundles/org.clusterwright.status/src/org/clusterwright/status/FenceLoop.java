package org.clusterwright.status;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** When the fencings of one node are a loop, for the logs and the live status alike. */
public final class FenceLoop {
	public static final int TIMES = 3;
	public static final Duration WINDOW = Duration.ofHours(1);

	private FenceLoop() {
	}

	/** All looks well between two fencings, so a loop lasts until the node has stayed for two of its rounds. */
	public static boolean isRunning(List<FenceEvent> history, String node, Function<ZoneOffset, Instant> now) {
		List<OffsetDateTime> times = history.stream()
				.filter(event -> event.target().equals(node) && event.hasSucceeded()
				&& !event.isUnfencing() && !event.isByHand()).flatMap(FenceLoop::time).distinct().sorted().toList();
		if (times.size() < TIMES) {
			return false;
		}
		Duration twoRounds = Duration.between(times.get(times.size() - TIMES), times.getLast());
		return twoRounds.compareTo(WINDOW) <= 0
				&& Duration.between(times.getLast().toInstant(), now.apply(times.getLast().getOffset())).abs()
				.compareTo(twoRounds) < 0;
	}

	/** Requests that the fencer has merged end in the same second. */
	static Stream<OffsetDateTime> time(FenceEvent event) {
		try {
			return Stream.of(OffsetDateTime.parse(event.completed().replaceFirst(" ", "T").replace(" ", ""))
					.withNano(0));
		} catch (DateTimeParseException e) {
			return Stream.empty();
		}
	}
}
