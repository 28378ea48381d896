package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogSource;
import org.clusterwright.status.logs.LogView;
import org.clusterwright.status.logs.Severity;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogIndexTest {
	private static final String ONE = """
			Sep 15 15:26:19 one x: 1
			Sep 15 15:26:21 one x: 4 cannot open
			Sep 15 15:26:25 one y: 6
			""";
	private static final String TWO = """
			Sep 15 15:26:20 two x: 2
			  3
			Sep 15 15:26:22 two z[12]: warning: 5 Cannot say
			""";
	@TempDir
	Path directory;

	/** The first digit of each line's message. */
	private static String order(LogLines lines) {
		return IntStream.range(0, lines.size()).mapToObj(i -> lines.line(i).text().replaceFirst(".*: ", "").strip().substring(0, 1)).collect(Collectors.joining());
	}

	private static String order(LogIndex index, LogFilter filter) throws InterruptedException {
		try (LogView view = index.view(filter, () -> {
		})) {
			Wait.until("the view is filtered", () -> !view.isBusy());
			return order(view.lines());
		}
	}

	@Test
	void linesOfAllLogsAreOneList() throws Exception {
		try (LogIndex index = new LogIndex()) {
			index.add("two", TWO);
			index.add("one", ONE);
			index.await();
			LogLines lines = index.lines();
			assertEquals("123456", order(lines));
			assertEquals(List.of("one", "two", "two", "one", "two", "one"), IntStream.range(0, 6).mapToObj(lines::host).toList());
			assertEquals(List.of(Severity.INFO, Severity.INFO, Severity.INFO, Severity.ERROR, Severity.WARNING, Severity.INFO), IntStream.range(0, 6).mapToObj(lines::severity).toList());
			assertEquals("Sep 15 15:26:22", LogMoment.text(lines.time(4)));
			assertEquals(4, lines.at(lines.time(4)));
			assertEquals(4, lines.next(3, 1, Severity.WARNING));
			assertEquals(-1, lines.next(3, -1, Severity.WARNING));
			assertEquals("2356", order(index, LogFilter.ALL.between(lines.time(1), Long.MAX_VALUE).matching(Pattern.compile("(:|^ ) [2356]"))));
			assertEquals("45", order(index, LogFilter.ALL.containing("CANNOT")));
			assertEquals("4", order(index, LogFilter.ALL.matching(Pattern.compile("cannot"))));
			assertEquals("5", order(index, LogFilter.ALL.ofHosts(List.of("two.example.com")).atLeast(Severity.WARNING)));
			assertEquals("6", order(index, LogFilter.ALL.ofPrograms(List.of("y"))));
			Thread.currentThread().interrupt();
			assertEquals("123456", order(lines), "who was interrupted reads, and leaves the files open for others");
			assertTrue(Thread.interrupted());
			assertEquals("123456", order(lines));
			// The second host's clock is two seconds ahead.
			int four = lines.number(3);
			index.setClock("two", 2000);
			index.await();
			assertEquals("231546", order(index.lines()));
			assertEquals(4, index.lines().indexOf(four));
		}
	}

	@Test
	void listsGrowWithTheirLogs() throws Exception {
		PipedOutputStream log = new PipedOutputStream();
		List<LogLines> seen = new CopyOnWriteArrayList<>();
		try (LogIndex index = new LogIndex(); LogView view = index.view(LogFilter.ALL.containing("y"), () -> {
		})) {
			index.addListener(() -> seen.add(index.lines()));
			index.add("one", ONE);
			PipedInputStream in = new PipedInputStream(log);
			index.follow(new LogFile("tail", Instant.now(), 0, "tail", () -> in));
			log.write("Sep 15 15:26:20 tail x: 2\nSep 15 15:26:23 tail y: 5\nhalf".getBytes(StandardCharsets.UTF_8));
			log.flush();
			Wait.until("the first lines are read", () -> index.lines().size() == 5 && view.lines().size() == 2);
			assertEquals("12456", order(index.lines()));
			assertEquals("56", order(view.lines()));
			log.write(" a line\nSep 15 15:26:24 tail y: 7\n".getBytes(StandardCharsets.UTF_8));
			log.flush();
			Wait.until("the later lines are read", () -> view.lines().size() == 3);
			assertEquals("1245h76", order(index.lines()));
			Wait.until("the listener has heard of them", () -> !seen.isEmpty() && seen.getLast().size() == 7);
			LogLines last = seen.get(seen.size() - 1);
			LogLines before = seen.get(seen.size() - 2);
			assertEquals(before.size() - 1, last.common(before));
		}
	}

	/** Many short lines, so that several blocks of every size are filled, in a common log of two hosts whose clocks differ. */
	@Test
	void nothingIsLostAmongMany() throws Exception {
		StringBuilder text = new StringBuilder();
		for (int i = 0; i < 100_000; i++) {
			text.append("2011-09-15T%02d:%02d:%02d h%d p: n%d\n".formatted(i / 3600 % 24, i / 60 % 60, (i % 60 + i % 2 * 3) % 60, i % 2, i));
		}
		Path file = Files.writeString(directory.resolve("messages"), text);
		try (LogFiles files = new LogFiles((name, failure) -> assertFalse(true, name)); LogIndex index = new LogIndex()) {
			files.add(file);
			files.files().forEach(index::add);
			index.add("again", text.toString());
			index.await();
			LogLines lines = index.lines();
			assertEquals(200_000, lines.size());
			assertEquals(200_000, IntStream.range(0, lines.size()).map(lines::number).distinct().count());
			assertTrue(IntStream.range(1, lines.size()).allMatch(i -> lines.time(i - 1) <= lines.time(i)));
			assertTrue(IntStream.range(0, 1000).map(i -> i * 199).allMatch(i -> lines.indexOf(lines.number(i)) == i));
			try (LogView view = index.view(LogFilter.ALL.containing("N9999"), () -> {
			})) {
				Wait.until("the view is filtered", () -> !view.isBusy());
				assertEquals(2 * 11, view.lines().size());
				assertTrue(IntStream.range(0, 22).allMatch(i -> view.lines().line(i).text().contains("n9999")));
			}
			LogLines.Histogram histogram = lines.histogram(lines.time(0), lines.time(lines.size() - 1), 7);
			assertEquals(200_000, IntStream.of(histogram.lines()).sum());
		}
	}

	@Test
	void aClosedIndexTakesNoMoreLogs() throws Exception {
		LogIndex index = new LogIndex();
		index.close();
		index.add("late", ONE);
		index.follow(new LogFile("live", Instant.EPOCH, 0, "one", InputStream::nullInputStream));
		assertEquals(List.of(), index.sources());
	}

	@Test
	void aLogThatIsReadWholeDuringTheLastSortIsListed() throws Exception {
		try (LogIndex index = new LogIndex()) {
			index.add("one", ONE);
			index.await();
			// Listeners run on the sorting thread, just before it decides whether it is done.
			index.addListener(() -> {
				if (index.sources().size() == 1) {
					LogSource late = index.add("two", TWO);
					Wait.until("the late log is read", () -> late.state() == LogSource.State.COMPLETE);
				}
			});
			index.setClock("another", 1);
			index.await();
			assertEquals("123456", order(index.lines()));
		}
	}
}
