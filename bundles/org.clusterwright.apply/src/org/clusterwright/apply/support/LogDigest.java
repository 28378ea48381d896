package org.clusterwright.apply.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.incidents.Configuration;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.incidents.LogEvidence;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogSecrets;
import org.clusterwright.status.logs.MergedLogs;
import org.clusterwright.status.logs.OtherProblems;

/** What a support case keeps of the logs. They are read once, in bounded memory. */
final class LogDigest {
	static final int MOST_EVENTS = 100_000;
	static final int MOST_LINES = 5000;
	static final int BEFORE = 10;
	static final int AFTER = 5;
	private static final int LONGEST_LINE = 1000;
	private static final String SKIPPED = "…";

	private final SupportMask mask;
	private final long since;
	private final long until;
	private final LogEvidence evidence;
	private final Deque<LogEvent> events = new ArrayDeque<>();
	private final Map<String, LogExtent> extents = new TreeMap<>();
	private final OtherProblems others = new OtherProblems();
	private final Deque<String> excerpt = new ArrayDeque<>();
	private final Deque<String> recent = new ArrayDeque<>();
	private final LogSecrets keys = new LogSecrets();
	private int following;
	private boolean hasSkipped;

	/** The times are those of {@link LogLine#time}. */
	LogDigest(long since, long until, SupportMask mask) {
		this.mask = mask;
		this.since = since;
		this.until = until;
		evidence = new LogEvidence(EventRules.ours(), until);
	}

	void read(List<LogFile> files, BiConsumer<String, IOException> failed) throws InterruptedIOException {
		try (MergedLogs lines = new MergedLogs(files, failed)) {
			while (!Thread.currentThread().isInterrupted() && lines.next()) {
				add(lines.line());
			}
		}
		if (Thread.currentThread().isInterrupted()) {
			throw new InterruptedIOException("cancelled");
		}
	}

	private void add(LogLine line) {
		// An incident may have begun before the time that is wanted.
		Optional<LogEvent> event = evidence.add(line);
		if (event.isPresent() && (line.time() <= until || events.size() < MOST_EVENTS)) {
			keepLast(events, event.get(), MOST_EVENTS);
		}
		String written = text(line);
		String text = keys.isOfKey(written) ? LogSecrets.HIDDEN : written;
		mask.learnLogged(text);
		if (line.time() < since || line.time() > until) {
			return;
		}
		extents.compute(line.host(), (host, extent) -> extent == null ? new LogExtent(host, line.time(), line.time())
				: extent.with(line.time()));
		boolean isProblem = OtherProblems.isOne(line);
		if (isProblem) {
			others.add(line);
		}
		excerpt(text, isProblem || event.isPresent());
	}

	private void excerpt(String text, boolean isNotable) {
		if (isNotable) {
			if (hasSkipped) {
				keepLast(excerpt, SKIPPED, MOST_LINES);
			}
			recent.forEach(before -> keepLast(excerpt, before, MOST_LINES));
			recent.clear();
			hasSkipped = false;
			following = AFTER + 1;
		}
		if (following > 0) {
			following--;
			keepLast(excerpt, text, MOST_LINES);
		} else {
			hasSkipped |= keepLast(recent, text, BEFORE);
		}
	}

	/** Returns whether the first had to go. */
	private static <T> boolean keepLast(Deque<T> kept, T next, int most) {
		kept.add(next);
		return kept.size() > most && kept.remove() != null;
	}

	private static String text(LogLine line) {
		int end = Math.min(line.end(), line.start() + LONGEST_LINE);
		int host = line.missingHost();
		return host < 0 || host > end ? VisibleText.of(line.bytes(), line.start(), end)
				: VisibleText.of(line.bytes(), line.start(), host) + VisibleText.of(line.host()) + " "
						+ VisibleText.of(line.bytes(), host, end);
	}

	EvidenceSet evidenceSet(Optional<Configuration> configuration) {
		return new EvidenceSet(evidence, configuration, since, until);
	}

	/** Also those outside the time that is wanted. */
	List<LogEvent> allEvents() {
		return new ArrayList<>(events);
	}

	List<LogEvent> events() {
		return events.stream().filter(event -> event.time() >= since && event.time() <= until).toList();
	}

	Collection<LogExtent> extents() {
		return extents.values();
	}

	List<OtherProblems.Group> others() {
		return others.groups();
	}

	List<String> excerpt() {
		return List.copyOf(excerpt);
	}
}
