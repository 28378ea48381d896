package org.clusterwright.model.text;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Flags and times as Pacemaker reads them (lib/common/strings.c). What it cannot read is empty, never a default. */
public final class CibValues {
	private static final Set<String> TRUE = Set.of("true", "yes", "y", "on", "1");
	private static final Set<String> FALSE = Set.of("false", "no", "n", "off", "0");
	/** A fraction is dropped, and only the beginning of the unit counts. */
	private static final Pattern TIME = Pattern
			.compile("(?is)\\s*+0*([0-9]{1,12})(?:\\.[0-9.]*+)?\\s*+(?:(ms|us|s|m|h).*)?");
	private static final Pattern PERIOD = Pattern.compile("P(?=T?\\d)(?:(\\d{1,6})Y)?(?:(\\d{1,6})M)?(?:(\\d{1,6})W)?"
			+ "(?:(\\d{1,6})D)?(?:T?(?:(\\d{1,9})H)?(?:(\\d{1,9})M)?(?:(\\d{1,9})S)?)");

	private CibValues() {
	}

	public static boolean isTrue(String text) {
		return TRUE.contains(text.toLowerCase(Locale.ROOT));
	}

	/** A text that is no flag is neither true nor false. */
	public static boolean isFalse(String text) {
		return FALSE.contains(text.toLowerCase(Locale.ROOT));
	}

	public static boolean isFlag(String text) {
		return isTrue(text) || isFalse(text);
	}

	/** In milliseconds, like crm_get_msec. A plain number means seconds. */
	public static Optional<Long> timeout(String text) {
		Matcher time = TIME.matcher(text);
		if (!time.matches()) {
			return Optional.empty();
		}
		long number = Long.parseLong(time.group(1));
		return Optional.of(switch (Objects.toString(time.group(2), "s").toLowerCase(Locale.ROOT)) {
		case "us" -> number / 1000;
		case "ms" -> number;
		case "m" -> number * 60_000;
		case "h" -> number * 3_600_000;
		default -> number * 1000;
		});
	}

	/** Like crm_parse_interval_spec, which also takes a duration of ISO 8601. */
	public static Optional<Long> millis(String text) {
		Matcher period = PERIOD.matcher(text);
		if (!period.matches()) {
			return timeout(text);
		}
		IntToLongFunction part = group -> Long.parseLong(Objects.toString(period.group(group), "0"));
		// Pacemaker counts years and days from one, as in a date, so P1D is no time at all.
		long days = 365 * Math.max(0, part.applyAsLong(1) - 1) + 30 * part.applyAsLong(2)
				+ Math.max(0, 7 * part.applyAsLong(3) + part.applyAsLong(4) - 1);
		return Optional.of(Duration.ofDays(days).plusHours(part.applyAsLong(5)).plusMinutes(part.applyAsLong(6))
				.plusSeconds(part.applyAsLong(7)).toMillis());
	}

	/** Of stonith-watchdog-timeout. With 0 nobody waits for a watchdog; with -1, for twice SBD's own timeout. */
	public static Optional<Long> watchdogWait(String text) {
		return text.matches("\\s*-0*[1-9].*") ? Optional.of(-1L) : timeout(text);
	}

	/** Whether that property may have the survivors go on without any device. */
	public static boolean mayWaitForWatchdog(String text) {
		return !text.isBlank() && !watchdogWait(text).equals(Optional.of(0L));
	}
}
