package org.clusterwright.status.logs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/**
 * What the first lines of a log show.
 *
 * @param isApplication whether most lines name no program
 * @param withYear      the times of the stamps that have a year
 * @param withoutYear   the times of the others, placed by the date of the file
 */
record LogSample(List<String> hosts, boolean isApplication, LongSummaryStatistics withYear,
		LongSummaryStatistics withoutYear) {

	static LogSample of(byte[] head, Instant written) {
		Set<String> hosts = new LinkedHashSet<>();
		LongSummaryStatistics withYear = new LongSummaryStatistics();
		LongSummaryStatistics withoutYear = new LongSummaryStatistics();
		int balance = 0;
		try (LogReader reader = LogReader.over(head.clone(), written, "")) {
			while (reader.next()) {
				if (reader.hasStamp()) {
					hosts.add(reader.host());
					balance += reader.program().isEmpty() && reader.host().isEmpty() ? -1 : 1;
					(Character.isDigit(reader.bytes()[reader.start()]) ? withYear : withoutYear).accept(reader.time());
				}
			}
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
		hosts.remove("");
		return new LogSample(balance < 0 ? List.of() : List.copyOf(hosts), balance < 0, withYear, withoutYear);
	}

	boolean isLog() {
		return withYear.getCount() + withoutYear.getCount() > 0;
	}
}
