package org.clusterwright.status.logs;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Takes the year of stamps without one from logs of the same weeks, since a copied file's date may be years later. */
final class LogYears {
	private static final long DAY = 86_400_000L;
	private static final long YEAR = (long) (365.2425 * DAY);
	private static final long NEAR = 31 * DAY;
	private static final int DAYS = 366;

	private final List<Long> known = new ArrayList<>();
	/** The days of the year that are near lines whose year is in doubt. */
	private final boolean[] doubted = new boolean[DAYS];

	/** @param last as in {@link LogFile}: the date of the file if its last line is not known */
	void add(LogSample sample, Instant written, long last) {
		boolean hasEnd = last != Stamp.wallClock(written);
		LongSummaryStatistics times = sample.withoutYear();
		// Lines without any date count from 1970.
		if (sample.withYear().getMax() > 10 * YEAR) {
			known.add(sample.withYear().getMax());
		}
		if (isInDoubt(sample, written, last)) {
			long end = Math.min(Math.max(times.getMax(), hasEnd ? last : 0), times.getMin() + YEAR);
			for (long time = times.getMin() - NEAR; time <= end + NEAR; time += DAY / 2) {
				doubted[day(time)] = true;
			}
		} else if (hasEnd && last > 10 * YEAR) {
			known.add(last);
		}
	}

	/** A file that was written when its last line was is no copy. */
	static boolean isInDoubt(LogSample sample, Instant written, long last) {
		long age = Math.abs(Stamp.wallClock(written) - last);
		return sample.withoutYear().getCount() > 0 && (age == 0 || age > DAY);
	}

	/** No log whose year is in doubt begins after this. */
	Instant latest() {
		return known.stream().filter(time -> doubted[day(time)]).max(Long::compare)
				.map(time -> Instant.ofEpochMilli(time + 2 * NEAR)).orElse(Instant.MAX);
	}

	/** The same date in the last year in which it is not after the limit. */
	static long before(long time, Instant limit) {
		long years = Math.max(0, Math.ceilDiv(time - limit.toEpochMilli(), YEAR));
		return Instant.ofEpochMilli(time).atZone(ZoneOffset.UTC).minusYears(years).toInstant().toEpochMilli();
	}

	private static int day(long time) {
		return (int) (Math.floorMod(time, YEAR) / DAY);
	}
}
