package org.clusterwright.status;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.Obstacle;

/** Takes what {@code probe.sh} writes, on the connection's thread. Whatever comes, it keeps little and never fails: an exception here would end the connection. */
final class ProbeReader extends OutputStream {
	private static final int LONGEST_LINE = 1 << 14;
	private static final int MOST_LINES = 20_000;

	private final Clock clock;
	private final Runnable changed;
	private final ByteArrayOutputStream line = new ByteArrayOutputStream();
	private final Map<Probe, List<String>> coming = new EnumMap<>(Probe.class);
	private final Map<Probe, Answer> answers = new EnumMap<>(Probe.class);
	private final Map<Probe, Instant> heard = new EnumMap<>(Probe.class);
	/** Null until the new answers are read. Most come in a burst, and are read once. */
	private Facts facts = Facts.NONE;
	private Instant begun;

	/** @param changed called when the node says something new, not when it says the same again */
	ProbeReader(Clock clock, Runnable changed) {
		this.clock = clock;
		this.changed = changed;
	}

	@Override
	public void write(int b) {
		write(new byte[] {(byte) b}, 0, 1);
	}

	@Override
	public void write(byte[] data, int from, int length) {
		int begin = from;
		for (int i = from; i < from + length; i++) {
			if (data[i] == '\n') {
				keep(data, begin, i);
				begin = i + 1;
				take(line.toString(StandardCharsets.UTF_8));
				line.reset();
			}
		}
		keep(data, begin, from + length);
	}

	private void keep(byte[] data, int from, int to) {
		line.write(data, from, Math.min(to - from, LONGEST_LINE - line.size()));
	}

	private void take(String text) {
		int end = 0;
		while (end < text.length() && Character.isLetter(text.charAt(end))) {
			end++;
		}
		Optional<Probe> probe = Probe.named(text.substring(0, end));
		if (probe.isEmpty() || end == text.length()) {
			return;
		}
		boolean complete = false;
		switch (text.charAt(end)) {
			case ':' -> {
				List<String> lines = coming.computeIfAbsent(probe.get(), p -> new ArrayList<>());
				if (lines.size() < MOST_LINES) {
					lines.add(text.substring(end + 1));
				}
			}
			case '.' -> complete = true;
			case '~' -> heard(probe.get());
			default -> {
			}
		}
		if (complete) {
			answered(probe.get());
			changed.run();
		}
	}

	private synchronized void heard(Probe probe) {
		Instant now = clock.instant();
		begun = begun == null ? now : begun;
		heard.put(probe, now);
	}

	private synchronized void answered(Probe probe) {
		List<String> lines = coming.remove(probe);
		answers.put(probe, lines == null ? Answer.of(List.of())
				: lines.size() < MOST_LINES ? Answer.of(lines) : Answer.TOO_LONG);
		facts = null;
		heard(probe);
	}

	synchronized boolean hasHeard() {
		return begun != null;
	}

	synchronized NodeState state(String name, NodeState.Contact contact) {
		return new NodeState(name, contact, Optional.empty(), "", facts(), heard, Optional.ofNullable(begun));
	}

	synchronized NodeState lost(String name, Obstacle obstacle, String why) {
		return new NodeState(name, NodeState.Contact.LOST, Optional.of(obstacle), why, facts(), heard, Optional.ofNullable(begun));
	}

	private Facts facts() {
		facts = facts == null ? Facts.of(answers) : facts;
		return facts;
	}
}
