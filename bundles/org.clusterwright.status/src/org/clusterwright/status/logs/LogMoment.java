package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A moment as people write it, in the clock of {@link LogLine#time}. What is left out is completed from the end of the logs, so that old ones can be asked like today's. */
public final class LogMoment {
	private static final Pattern AGO = Pattern.compile("(\\d{1,9})([smhd])");
	private static final Pattern CLOCK = Pattern.compile("(\\d{1,2}:\\d\\d)(:\\d\\d)?");
	private static final Pattern DAY = Pattern.compile("([A-Za-z]{3}) (\\d{1,2})(?: (\\d\\d:\\d\\d)(:\\d\\d)?)?");
	private static final DateTimeFormatter SYSLOG = DateTimeFormatter.ofPattern("MMM d HH:mm:ss", Locale.ENGLISH);
	private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder().appendPattern("yyyy-MM-dd[['T'][ ]HH:mm[:ss]]").parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
			.parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0).toFormatter(Locale.ENGLISH);

	private LogMoment() {
	}

	/**
	 * Reads {@code 2011-09-15 16:08:19}, {@code Sep 15 16:08}, {@code 16:08}, {@code 2h}; absent where the text is none of these.
	 *
	 * @param last time of the last line of the logs
	 */
	public static Optional<Long> of(String written, long last) {
		String text = written.strip().replaceAll("\\s+", " ");
		Matcher ago = AGO.matcher(text);
		if (ago.matches()) {
			long count = Long.parseLong(ago.group(1));
			Duration before = switch (ago.group(2)) {
				case "s" -> Duration.ofSeconds(count);
				case "m" -> Duration.ofMinutes(count);
				case "h" -> Duration.ofHours(count);
				default -> Duration.ofDays(count);
			};
			return Optional.of(last - before.toMillis());
		}
		LocalDateTime now = LocalDateTime.ofEpochSecond(last / 1000, 0, ZoneOffset.UTC);
		try {
			if (CLOCK.matcher(text).matches()) {
				LocalDateTime today = now.toLocalDate().atTime(LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text));
				return Optional.of(millis(today.isAfter(now) ? today.minusDays(1) : today));
			}
			Matcher day = DAY.matcher(text);
			if (day.matches()) {
				return ofSyslog(day, last);
			}
			return Optional.of(millis(LocalDateTime.parse(text, DATE)));
		} catch (DateTimeParseException e) {
			return Optional.empty();
		}
	}

	private static Optional<Long> ofSyslog(Matcher day, long last) {
		String time = day.group(3) == null ? "00:00:00" : day.group(3) + (day.group(4) == null ? ":00" : day.group(4));
		byte[] written = "%s %2s %s ".formatted(day.group(1), day.group(2), time).getBytes(StandardCharsets.UTF_8);
		Stamp stamp = new Stamp(last, new Stamp.Zone());
		return stamp.read(written, 0, written.length) < 0 ? Optional.empty() : Optional.of(stamp.millis());
	}

	private static long millis(LocalDateTime time) {
		return time.toInstant(ZoneOffset.UTC).toEpochMilli();
	}

	/** A moment of this machine. */
	public static long of(Instant moment) {
		return Stamp.wallClock(moment);
	}

	/** As the logs write it: {@code Sep 15 16:08:19}. */
	public static String text(long time) {
		return SYSLOG.format(LocalDateTime.ofEpochSecond(Math.floorDiv(time, 1000L), 0, ZoneOffset.UTC));
	}

	/** ISO 8601 without a zone, which nobody knows. */
	public static String iso(long time) {
		return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(LocalDateTime.ofEpochSecond(Math.floorDiv(time, 1000L), (int) Math.floorMod(time, 1000L) * 1_000_000, ZoneOffset.UTC));
	}
}
