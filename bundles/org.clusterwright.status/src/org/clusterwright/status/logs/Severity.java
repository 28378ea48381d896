package org.clusterwright.status.logs;

import java.util.Locale;
import java.util.Optional;

/** As syslog has them, the worst first. */
public enum Severity {
	EMERGENCY("emerg", "emergency", "panic"), ALERT("alert"), CRITICAL("crit", "critical", "fatal"), ERROR("error", "err"), WARNING("warning", "warn"), NOTICE("notice"), INFO("info"), DEBUG("debug", "trace");

	private static final Severity[] ALL = values();
	private static final int LONGEST = 9;

	private final String[] written;

	Severity(String... written) {
		this.written = written;
	}

	/** Something that somebody should look at. */
	public boolean isProblem() {
		return compareTo(WARNING) <= 0;
	}

	public boolean isAtLeast(Severity other) {
		return compareTo(other) <= 0;
	}

	/** By number, 0 to 7. */
	static Severity of(int number) {
		return ALL[number & 7];
	}

	/** {@code err}, {@code warning} ...: as programs and people write it. */
	public static Optional<Severity> of(String word) {
		String lower = word.toLowerCase(Locale.ROOT);
		for (Severity severity : ALL) {
			for (String one : severity.written) {
				if (one.equals(lower)) {
					return Optional.of(severity);
				}
			}
		}
		return Optional.empty();
	}

	/** The severity that this word is; null for any other word. Asked for every line, so nothing is made for it. */
	static Severity of(byte[] line, int from, int to) {
		int length = to - from;
		if (length < 3 || length > LONGEST) {
			return null;
		}
		switch (line[from] | 0x20) {
			case 'e', 'a', 'p', 'c', 'f', 'w', 'n', 'i', 'd', 't':
				break;
			default:
				return null;
		}
		for (Severity severity : ALL) {
			for (String one : severity.written) {
				if (one.length() == length && same(one, line, from)) {
					return severity;
				}
			}
		}
		return null;
	}

	private static boolean same(String word, byte[] line, int from) {
		for (int i = 0; i < word.length(); i++) {
			if ((line[from + i] | 0x20) != word.charAt(i)) {
				return false;
			}
		}
		return true;
	}
}
