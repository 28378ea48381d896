package org.clusterwright.status.logs;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rewrites a log line, as people save or paste it, in the form that syslog has. */
final class LineForms {
	private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;:]*[mK]");
	private static final Pattern QUOTE = Pattern.compile("^[ \t>|]+");
	/** Indentation, a mail's quotation marks, or the file name and line number from grep. */
	private static final Pattern PLAIN_PREFIX = Pattern.compile("[ \t>|]*+(?:[\\w./~@+-]+[:-](?:[0-9]+[:-])?)?");
	/** A program before its stamp, or a host as pdsh puts it before each line. */
	private static final Pattern LABEL = Pattern.compile("([\\w.-]+)(\\([\\w.:-]+\\))?(\\[[0-9]+\\])?:\\s+");
	private static final int MAX_PREFIX = 300;
	private static final String TIME = "[0-9]{2}:[0-9]{2}:[0-9]{2}(?:[.,][0-9]+)?";
	private static final Pattern CLOCK = Pattern.compile(":[0-9]{2}:|1[0-9]{9}\\.");
	private static final Pattern STAMP = Pattern.compile("(?<priority><[0-9]{1,3}>)?(?:(?<=>)1 )?(?<open>\\[)?"
			+ "(?<![\\p{L}0-9])(?:(?<weekday>\\p{L}{2,3},? )??(?:(?<iso>[0-9]{4}[-/][0-9]{2}[-/][0-9]{2}[T _])"
			+ "|(?:(?<yearFirst>20[0-9]{2}) )?(?:(?<month>\\p{L}{3,5})\\.? +(?<day>[0-9]{1,2}),?"
			+ "|(?<dayFirst>[0-9]{1,2})[ /-](?<monthLast>\\p{L}{3,5}))(?:[ /-](?<year>20[0-9]{2}))?[ \t]+|)"
			+ "(?<time>" + TIME + ")(?<offset>Z|[+-][0-9]{2}:?[0-9]{2})?(?:(?: [A-Z]{3,4})? (?<yearLast>20[0-9]{2}))?"
			+ "|(?<unix>1[0-9]{9})\\.[0-9]+)\\]?:?[ \t]");
	/** What a relay or a container's runtime has between its own stamp and the line's. */
	private static final Pattern RELAY = Pattern.compile(" *(?:[\\w.-]+ +){0,2}");
	/** Host, program, process, message ID and structured data. */
	private static final Pattern RFC_5424 = Pattern
			.compile("(\\S+) ([^\\s:]+) (?:([0-9]+)|-) \\S+ +(?:-|\\[.*?[^\\\\]\\]) ");
	/** With "fileline: on", corosync has its place in the source inside the message. */
	private static final Pattern FILE_LINE = Pattern.compile("(\\[[A-Z ]{6}\\]) \\w+\\.c:[0-9]+");
	/** How some resource agents write to a file, with either form of the date. */
	static final Pattern AGENT_FIRST = Pattern.compile("(?<agent>[\\w.-]+\\([\\w.:-]+\\)\\[[0-9]+\\]:)\\s+"
			+ "(?:(?<date>[0-9]{4}/[0-9]{2}/[0-9]{2})_|(?<month>\\p{L}{3}) +(?<day>[0-9]{1,2}) )(?<time>" + TIME
			+ ")\\s+");
	private static final Pattern UPTIME = Pattern
			.compile("(?:([\\w.-]+): )?(?:<[0-7]>)?\\[ *([0-9]{1,9})\\.[0-9]+(?: <[ 0-9.]+>)? *\\](?:\\[ "
					+ "*[TC][0-9]+\\])? ");
	/** Not a state or a version, which lists have behind a program's name. */
	private static final Pattern SEVERAL_WORDS = Pattern.compile("(?![0-9]+\\.[0-9])\\S++\\s++\\S");
	/** Apache has the same stamp as "dmesg -T", and a severity behind it. */
	private static final Pattern WEB_SERVER = Pattern.compile("\\[(?:\\w*:\\w+|error|warn|notice|info|crit)\\]");
	private static final Pattern SEVERITY = Pattern.compile("^(?:\\(\\w+\\)\\s+)?"
			+ "(?:(?:crit|error|warning|notice|info|WARN|ERROR):|<[a-z]{3,7}>) +(?:\\w{1,40}[_0-9A-Z]\\w*+:\\s+)?");
	private static final List<String> ENGLISH = List.of("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" "));
	/** German, French, Spanish, Italian, Portuguese, Dutch, Swedish, Polish and Russian, month by month. */
	private static final List<String> MONTHS = List.of("jan|janv|ene|gen|sty|янв", "feb|févr|fév|fev|lut|фев",
			"mar|mär|mrz|mars|mrt|мар", "apr|avril|avr|abr|kwi|апр", "may|mai|mag|mei|maj|мая|май",
			"jun|juin|giu|cze|июн", "jul|juil|lug|lip|июл", "aug|août|ago|sie|авг", "sep|sept|set|wrz|сен",
			"oct|okt|ott|out|paź|окт", "nov|lis|ноя", "dec|dez|déc|dic|gru|дек");

	/** The parts of a line, each empty if it is missing. The date ends in what sets it off from the time. */
	record Form(String priority, String date, String time, String rest) {
		boolean hasDate() {
			return !date.isEmpty();
		}
	}

	private final Words words = new Words();

	static String withoutColors(String line) {
		return line.indexOf('\u001b') < 0 ? line : COLOR.matcher(line).replaceAll("");
	}

	static String unquoted(String line) {
		return QUOTE.matcher(line).replaceFirst("");
	}

	/** Empty if the line has no time stamp. Anything may stand before one, if a program follows it. */
	Optional<Form> stamped(String line) {
		Matcher stamp = STAMP.matcher(line).region(0, Math.min(line.length(), MAX_PREFIX));
		// Most lines of most files in a report have no time, and are spared the search.
		if (line.indexOf(':') < 0 || !CLOCK.matcher(line).find() || !stamp.find()) {
			return Optional.empty();
		}
		Matcher inner = STAMP.matcher(line).region(stamp.end(), stamp.regionEnd());
		boolean isRelayed = CLOCK.matcher(line).find(stamp.end()) && inner.find()
				&& RELAY.matcher(line).region(stamp.end(), inner.start()).matches();
		return (isRelayed ? form(line, inner).filter(Form::hasDate) : Optional.<Form>empty())
				.or(() -> form(line, stamp));
	}

	private Optional<Form> form(String line, Matcher stamp) {
		String prefix = line.substring(0, stamp.start());
		String rest = rest(line.substring(stamp.end()), stamp);
		String date = date(stamp);
		LineFields fields = LineFields.of(rest, words);
		Matcher label = LABEL.matcher(unquoted(prefix));
		boolean hasLabel = label.matches() && !(fields.host != null && fields.isSure());
		if (hasLabel && (label.group(2) != null || label.group(3) != null || group(stamp, "iso").endsWith("_"))) {
			rest = unquoted(prefix).strip() + " " + rest.stripLeading();
		} else if (hasLabel && fields.isSure()) {
			rest = label.group(1) + " " + rest;
		} else if (!fields.isSure() && (fields.host == null || fields.message >= rest.length())
				&& !(PLAIN_PREFIX.matcher(prefix).matches()
				&& group(stamp, "weekday", "open", "yearLast", "dayFirst").isEmpty() && !date.isEmpty())) {
			return Optional.empty();
		}
		if (stamp.group("unix") != null) {
			return Optional.of(at(Long.parseLong(stamp.group("unix")), ZoneId.systemDefault(), rest));
		}
		String offset = date.contains("-") ? group(stamp, "offset") : "";
		return Optional.of(new Form(group(stamp, "priority"), date, stamp.group("time") + offset, rest));
	}

	private static String rest(String text, Matcher stamp) {
		Matcher rfc = RFC_5424.matcher(text);
		if (group(stamp, "iso").endsWith("T") && rfc.lookingAt()) {
			return rfc.group(1) + " " + rfc.group(2) + (rfc.group(3) == null ? "" : "[" + rfc.group(3) + "]") + ": "
					+ text.substring(rfc.end());
		}
		if (stamp.group("open") != null && stamp.group("yearLast") != null && !WEB_SERVER.matcher(text).lookingAt()) {
			return ofKernel(text);
		}
		boolean hasZone = stamp.group("weekday") != null && stamp.group("iso") != null;
		return FILE_LINE.matcher(hasZone ? text.replaceFirst("^[A-Z+-][A-Z0-9]{1,4} ", "") : text).replaceFirst("$1");
	}

	private static String ofKernel(String text) {
		return text.matches("(?:[\\w.-]+ )?(?:kernel:|[\\w.()-]+\\[[0-9]+\\]:).*") ? text : "kernel: " + text;
	}

	/** Whether a line without a stamp cannot be prose or status output, such as "corosync: active/enabled". */
	boolean isSurelyLogged(String line) {
		String text = unquoted(line);
		LineFields fields = LineFields.of(text, words);
		int message = Math.min(fields.message, text.length());
		String tag = text.substring(0, message);
		// Prose has no colon behind a daemon's name, and a resource's "(ocf::heartbeat:Dummy):" is no agent's tag.
		return UPTIME.matcher(text).lookingAt() || fields.isSure() && !fields.program.contains("::")
				&& (tag.contains("]:") || (tag.contains(":") || text.startsWith("[", message)
						|| fields.program.equals("kernel"))
						&& (fields.severity != null || !fields.mayBeginSentence())
						&& SEVERAL_WORDS.matcher(text.substring(message)).lookingAt());
	}

	/** For a line with no time, or only the seconds since the boot. In a log without dates, those count from 1970. */
	Optional<Form> unstamped(String line, boolean isAmongDates) {
		String text = unquoted(line).replaceFirst("^[0-9]+\t", "");
		Matcher uptime = UPTIME.matcher(text);
		if (uptime.lookingAt()) {
			String host = uptime.group(1) == null || uptime.group(1).equals("kernel") ? "" : uptime.group(1) + " ";
			String rest = host + ofKernel(text.substring(uptime.end()));
			return Optional.of(isAmongDates ? new Form("", "", "", rest)
					: at(Long.parseLong(uptime.group(2)), ZoneOffset.UTC, rest));
		}
		if (isSurelyLogged(text)) {
			return Optional.of(new Form("", "", "", text));
		}
		Matcher label = LABEL.matcher(text);
		if (label.lookingAt() && Severity.of(label.group(1)).isEmpty() && isSurelyLogged(text.substring(label.end()))) {
			return Optional.of(new Form("", "", "", label.group(1) + " " + text.substring(label.end())));
		}
		String message = SEVERITY.matcher(text).replaceFirst("");
		boolean hasSeverity = !message.equals(text);
		// Among dated lines, a bare message is more likely somebody's quotation of one.
		return isAmongDates && !hasSeverity ? Optional.empty()
				: EventRules.ours().programOf(message).map(program -> program + ": " + text)
						.or(() -> Optional.of(text).filter(_ -> hasSeverity && !isAmongDates))
						.map(rest -> new Form("", "", "", rest));
	}

	private static Form at(long seconds, ZoneId zone, String rest) {
		LocalDateTime time = LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), zone);
		return new Form("", time.toLocalDate() + "T", DateTimeFormatter.ISO_LOCAL_TIME.format(time), rest);
	}

	private static String date(Matcher stamp) {
		String name = group(stamp, "month", "monthLast");
		String key = "|" + name.toLowerCase(Locale.ROOT) + "|";
		int month = ENGLISH.contains(name) ? ENGLISH.indexOf(name) : IntStream.range(0, MONTHS.size())
				.filter(i -> ("|" + MONTHS.get(i) + "|").contains(key)).findFirst().orElse(-1);
		if (month < 0) {
			return group(stamp, "iso").replace('/', '-').replace('_', 'T');
		}
		String day = group(stamp, "day", "dayFirst");
		String year = group(stamp, "year", "yearLast", "yearFirst");
		if (!year.isEmpty()) {
			return String.format(Locale.ROOT, "%s-%02d-%02dT", year, month + 1, Integer.parseInt(day));
		}
		boolean isPadded = day.length() < 2 && stamp.start("day") != stamp.end("month") + 1;
		return ENGLISH.get(month) + (isPadded ? "  " : " ") + day + " ";
	}

	/** The first of these groups that matched, or an empty text. */
	private static String group(Matcher stamp, String... names) {
		return Stream.of(names).map(stamp::group).filter(Objects::nonNull).findFirst().orElse("");
	}
}
