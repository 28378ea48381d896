package org.clusterwright.status.logs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

import org.clusterwright.model.text.VisibleText;

/** Finds the cluster's events in merged lines, and how long took what begins and ends in them. */
public final class EventWatch {
	/** A daemon's own log has its lines a moment before or after syslog has them. */
	private static final long SAME = 1000;
	private static final int MOST = 1000;
	private static final int LONGEST_QUOTE = 400;
	/** The scheduler repeats these at every decision, and corosync many times a second. */
	private static final Set<String> REPEATED = Set.of("failure-recorded", "threshold-reached", "retransmits", "no-fencing", "qdevice-lost", "dlm-blocked", "dlm-no-library", "io-error",
			"totem-stuck", "mtu-mismatch", "wrong-key", "no-quorum", "waits-for-all", "sbd-disk", "cannot-fence", "qdevice-refused", "drbd-wrong-secret", "hung-task", "reservation-conflict", "mtu-unknown", "active-twice", "config-suspended",
			"stale-replica", "primary-awaited");
	private static final long AGAIN = 20 * 60_000;

	private final EventRules rules;
	private final UnitFailures units = new UnitFailures();
	private final Map<String, Long> last = recent();
	private final Map<String, LogEvent> begun = recent();

	public EventWatch(EventRules rules) {
		this.rules = rules;
	}

	/** The event that the line tells of; none where the same host has just said it in another log, or twice. */
	public Optional<LogEvent> event(LogLine line) {
		Optional<LogEvent> read = read(line);
		return read.isEmpty() ? read : listed(read.get());
	}

	/** What a rule makes of the line, also if it is a repeat or only a step of history. */
	public Optional<LogEvent> read(LogLine line) {
		units.add(line);
		Optional<EventRules.Wording> wording = rules.wording(line);
		if (wording.isEmpty() || !wording.get().isEvent()) {
			return Optional.empty();
		}
		Map<String, String> words = wording.get().pattern().match(line.bytes(), EventRules.message(line), line.end()).orElseThrow();
		words.put("line", VisibleText.of(line.bytes(), line.start(), Math.min(line.end(), line.start() + LONGEST_QUOTE)));
		words.computeIfPresent("reason", (name, reason) -> reason.replaceFirst("(?:\\\\n)* \\]$|(?:#012)+$", "").replaceFirst("^: |^ocf-exit-reason:|^Failed: ", ""));
		if (EventRules.isFenceAgent(line.program())) {
			words.put("agent", VisibleText.of(line.program().substring(line.program().lastIndexOf('/') + 1)));
		}
		if (words.containsKey("action")) {
			words.putIfAbsent("node", VisibleText.of(line.host()));
		}
		// The name of this operation has an underscore, like the one that sets it off from the resource.
		if (words.getOrDefault("action", "").matches("to|from") && words.get("service").endsWith("_migrate")) {
			words.put("action", "migrate_" + words.get("action"));
			words.put("service", words.get("service").replaceFirst("_migrate$", ""));
		}
		if (EventRules.isAgent(line.program())) {
			words.put("resource", VisibleText.of(line.program()).replaceFirst(".*\\((.*?)(?::[0-9]+)?\\)", "$1"));
		}
		if (words.containsKey("result") && words.containsKey("service")) {
			units.before(line).forEach((unit, said) -> words.put(unit + ".service", said));
		}
		String host = VisibleText.of(line.host());
		words.put("host", host);
		// rgmanager's word for its own node.
		words.replace("node", "Local", host);
		EventRule rule = wording.get().rule();
		return Optional.of(new LogEvent(line.time(), host, rule, EventRule.fill(rule.says(), words), Map.copyOf(words), OptionalLong.empty(), -1));
	}

	/** What {@link #event} makes of the result of {@link #read}. */
	public Optional<LogEvent> listed(LogEvent line) {
		EventRule rule = line.rule();
		if (rule.isStep()) {
			return Optional.empty();
		}
		String host = line.host();
		String text = line.text();
		Map<String, String> words = line.words();
		Long before = last.put(LogStories.shortName(host) + ' ' + text, line.time());
		if (before != null && Math.abs(line.time() - before) <= (REPEATED.contains(rule.id()) ? AGAIN : SAME)) {
			return Optional.empty();
		}
		Optional<LogEvent> begin = rule.ends().map(e -> begun.remove(host + ' ' + EventRule.fill(e, words)));
		OptionalLong seconds = begin.filter(b -> b.time() <= line.time()).map(b -> OptionalLong.of(Math.round((line.time() - b.time()) / 1000.0))).orElse(OptionalLong.empty());
		LogEvent event = new LogEvent(line.time(), host, rule, text, words, seconds, -1);
		rule.begins().ifPresent(b -> begun.put(host + ' ' + EventRule.fill(b, words), event));
		return Optional.of(event);
	}

	/** Bounded, since a log may name anything. */
	private static <T> Map<String, T> recent() {
		return new LinkedHashMap<>() {
			private static final long serialVersionUID = 1;

			@Override
			protected boolean removeEldestEntry(Map.Entry<String, T> eldest) {
				return size() > MOST;
			}
		};
	}
}
