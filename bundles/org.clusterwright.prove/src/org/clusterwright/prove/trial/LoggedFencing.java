package org.clusterwright.prove.trial;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.EventWatch;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.MergedLogs;

/** What the lines of a {@link TestLog} say about fencing. Nodes have the design's names. */
final class LoggedFencing {
	private static final Pattern FENCER = Pattern.compile("(?:fenced|stonith-ng|stonithd)\\[\\d+\\]:");
	private static final Pattern BY_HAND = Pattern
			.compile("fence (\\S+) overridden by administrator|targeting (\\S+) by a human");

	private final List<String> lines;
	private final UnaryOperator<String> called;
	private final Set<String> fenced = new HashSet<>();
	private final Set<String> failed = new HashSet<>();
	private final Set<String> byHand = new HashSet<>();

	LoggedFencing(List<String> lines, Instant begun, UnaryOperator<String> called) {
		this.lines = lines;
		this.called = called;
		byte[] text = lines.stream().map(line -> line.replaceFirst(" {3}\\(took \\d+ s\\)$", "") + "\n")
				.collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
		LogFile file = new LogFile("test", begun, LogMoment.of(begun), "", () -> new ByteArrayInputStream(text));
		EventWatch events = new EventWatch(EventRules.ours());
		// Lines that cannot be read are no evidence, which is all that matters here.
		try (MergedLogs merged = new MergedLogs(List.of(file), (_, _) -> fenced.clear())) {
			while (merged.next()) {
				events.event(merged.line()).filter(event -> event.words().containsKey("node"))
						.ifPresent(event -> add(event.rule().id(), called.apply(event.words().get("node"))));
			}
		}
		lines.stream().map(BY_HAND::matcher).filter(Matcher::find)
				.forEach(m -> byHand.add(called.apply(m.group(1) == null ? m.group(2) : m.group(1))));
	}

	/** Whether a line is the fencer's. */
	static boolean isFencers(String line) {
		return FENCER.matcher(line).find();
	}

	/** Whether a line says that a person has confirmed a fencing. */
	static boolean isByHand(String line) {
		return BY_HAND.matcher(line).find();
	}

	private void add(String rule, String node) {
		if (rule.equals("fenced")) {
			fenced.add(node);
		} else if (rule.equals("fence-failed")) {
			failed.add(node);
		}
	}

	boolean isFenced(String node) {
		return fenced.contains(node);
	}

	boolean isConfirmedByHand(String node) {
		return byHand.contains(node);
	}

	/** Whether the fencer has logged work on a node, and no failure that it did not make up for. */
	boolean showsNoFailure(String node) {
		boolean named = lines.stream().filter(LoggedFencing::isFencers).flatMap(line -> Pattern.compile("\\s+")
				.splitAsStream(line.substring(line.indexOf("]:")))).anyMatch(word -> called.apply(word).equals(node));
		return named && (!devices(node, true).isEmpty() || devices(node, false).isEmpty() && !failed.contains(node));
	}

	List<String> devices(String node, boolean worked) {
		return lines.stream().flatMap(line -> FenceTry.of(line).stream())
				.filter(attempt -> attempt.worked() == worked && called.apply(attempt.victim()).equals(node))
				.map(FenceTry::device).distinct().toList();
	}
}
