package org.clusterwright.status.logs;

import java.time.Instant;
import java.time.ZoneId;

/**
 * Reads the time stamps at the beginnings of one log's lines: {@code Sep 15 16:08:19} as EL6 writes them, with fractions too, and ISO 8601. Times are wall clock, in milliseconds
 * since 1970 as if the cluster's zone were UTC: nobody knows the zone of a stamp that does not name it.
 */
final class Stamp {
	private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
	private static final long SECOND = 1000;
	private static final long DAY = 86_400 * SECOND;
	private static final long HALF_A_YEAR = 182 * DAY;

	private final Zone zone;
	/** A stamp without a year cannot be later than this. */
	private final long latest;
	private int year;
	private boolean begun;
	private long millis;

	/** The offset from UTC of the first stamp that names one. Others are converted to it, so that logs of several zones merge. */
	static final class Zone {
		private boolean known;
		private long offset;

		/** What to add to wall clock of this offset. Live logs are read by several threads. */
		private synchronized long from(long other) {
			if (!known) {
				known = true;
				offset = other;
			}
			return offset - other;
		}
	}

	Stamp(Instant written, Zone zone) {
		this(wallClock(written), zone);
	}

	/** @param written wall clock: stamps without a year are from before, or from the day after, since clocks differ */
	Stamp(long written, Zone zone) {
		this.zone = zone;
		this.latest = written + DAY;
	}

	static long wallClock(Instant moment) {
		return moment.toEpochMilli() + ZoneId.systemDefault().getRules().getOffset(moment).getTotalSeconds() * SECOND;
	}

	/** Of the last stamp that was read. */
	long millis() {
		return millis;
	}

	/** Where the text behind the stamp and its blank begins; -1 where the line does not begin with a stamp, as lines that continue the one before. */
	int read(byte[] line, int from, int to) {
		if (to - from < 16) {
			return -1;
		}
		return digit(line[from]) ? iso(line, from, to) : traditional(line, from, to);
	}

	private int traditional(byte[] line, int from, int to) {
		int month = month(line, from);
		// A web page or a mail turns the two blanks before a day of one digit into one.
		int last = line[from + 5] == ' ' ? from + 4 : from + 5;
		int day = line[last - 1] == ' ' ? line[last] - '0' : two(line, last - 1);
		if (month < 0 || line[from + 3] != ' ' || !digit(line[last]) || day < 1 || day > 31 || line[last + 1] != ' ') {
			return -1;
		}
		long time = time(line, last + 2);
		if (time < 0) {
			return -1;
		}
		place(month, day, time);
		int at = fraction(line, last + 10, to);
		return at < to && line[at] == ' ' ? at + 1 : at == to ? at : -1;
	}

	/** December is followed by January of the next year; a line from before midnight may still come after the first of the new year. */
	private void place(int month, int day, long time) {
		if (!begun) {
			begun = true;
			year = 1970 + (int) (latest / (365.2425 * DAY)) + 1;
			while (millis(year, month, day) + time > latest) {
				year--;
			}
			millis = millis(year, month, day) + time;
			return;
		}
		long previous = millis;
		millis = millis(year, month, day) + time;
		if (millis < previous - HALF_A_YEAR) {
			millis = millis(++year, month, day) + time;
		} else if (millis > previous + HALF_A_YEAR && previous - millis(year - 1, month, day) - time < DAY) {
			millis = millis(--year, month, day) + time;
		}
	}

	private int iso(byte[] line, int from, int to) {
		if (to - from < 19 || !digits(line, from, 4) || line[from + 4] != '-' || !digits(line, from + 5, 2) || line[from + 7] != '-' || !digits(line, from + 8, 2)
				|| line[from + 10] != 'T' && line[from + 10] != ' ') {
			return -1;
		}
		long time = time(line, from + 11);
		int month = two(line, from + 5) - 1;
		if (time < 0 || month < 0 || month > 11) {
			return -1;
		}
		// Stamps without a year that follow are of this one.
		year = two(line, from) * 100 + two(line, from + 2);
		begun = year > 1970;
		millis = millis(year, month, two(line, from + 8)) + time;
		int at = fraction(line, from + 19, to);
		if (at < to && line[at] == 'Z') {
			millis += zone.from(0);
			at++;
		} else if (at + 5 <= to && (line[at] == '+' || line[at] == '-') && digits(line, at + 1, 2)) {
			int minutes = at + (line[at + 3] == ':' ? 4 : 3);
			if (minutes + 2 > to || !digits(line, minutes, 2)) {
				return -1;
			}
			millis += zone.from((two(line, at + 1) * 60L + two(line, minutes)) * 60 * SECOND * (line[at] == '-' ? -1 : 1));
			at = minutes + 2;
		}
		return at < to && line[at] == ' ' ? at + 1 : at == to ? at : -1;
	}

	/** Adds the fraction of a second that may stand here, and goes behind it. */
	private int fraction(byte[] line, int from, int to) {
		if (from >= to || line[from] != '.' && line[from] != ',') {
			return from;
		}
		long unit = 100;
		int at = from + 1;
		for (; at < to && digit(line[at]); at++) {
			millis += (line[at] - '0') * unit;
			unit /= 10;
		}
		return at;
	}

	private static long time(byte[] line, int at) {
		boolean written = digits(line, at, 2) && line[at + 2] == ':' && digits(line, at + 3, 2) && line[at + 5] == ':' && digits(line, at + 6, 2);
		return written ? ((two(line, at) * 60L + two(line, at + 3)) * 60 + two(line, at + 6)) * SECOND : -1;
	}

	static int month(byte[] line, int at) {
		for (int month = 0; month < 12; month++) {
			if (line[at] == MONTHS.charAt(month * 3) && line[at + 1] == MONTHS.charAt(month * 3 + 1) && line[at + 2] == MONTHS.charAt(month * 3 + 2)) {
				return month;
			}
		}
		return -1;
	}

	/** Not LocalDate: 29 February without a year is tried in years that have none. */
	private static long millis(int year, int month, int day) {
		int shifted = month < 2 ? year - 1 : year;
		int days = (153 * ((month + 10) % 12) + 2) / 5 + day - 1;
		return (365L * shifted + Math.floorDiv(shifted, 4) - Math.floorDiv(shifted, 100) + Math.floorDiv(shifted, 400) + days - 719_468) * DAY;
	}

	private static boolean digits(byte[] line, int at, int count) {
		for (int i = at; i < at + count; i++) {
			if (!digit(line[i])) {
				return false;
			}
		}
		return true;
	}

	private static boolean digit(byte character) {
		return character >= '0' && character <= '9';
	}

	private static int two(byte[] line, int at) {
		return (line[at] - '0') * 10 + line[at + 1] - '0';
	}
}
