package org.clusterwright.status.saved;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.text.VisibleText;

/**
 * A pasted line without mail quotes, bullets, colors and repeated spaces, and safe to show.
 *
 * @param indent how many characters stood before it
 */
record Line(String text, int indent) {
	/** Bounds the work of every pattern. */
	private static final int LONGEST = 1500;
	private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;]*m");
	private static final Pattern MARGIN = Pattern.compile("^[\\h>|*•\\uFEFF]+");
	private static final Pattern SPACES = Pattern.compile("\\h+");
	private static final Pattern TIME = Pattern
			.compile("[A-Z][a-z]{2} \\d\\d? [\\d:]{8} \\d{4}|\\d{4}-\\d\\d-\\d\\d [\\d:]{8}");
	private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter
			.ofPattern("[MMM d HH:mm:ss uuuu][uuuu-MM-dd HH:mm:ss]", Locale.US);
	/** Patterns are literals of this package, so there are few. */
	private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

	static List<Line> split(String text) {
		return text.lines().map(raw -> {
			String plain = COLOR.matcher(raw.substring(0, Math.min(raw.length(), LONGEST))).replaceAll("");
			String rest = MARGIN.matcher(plain).replaceFirst("");
			return new Line(VisibleText.of(SPACES.matcher(rest).replaceAll(" ").strip()),
					plain.length() - rest.length());
		}).filter(line -> !line.text.isEmpty()).toList();
	}

	/** Starts a new output where a line that each has only once comes again, and keeps those that have the sign. */
	static List<List<Line>> outputs(List<Line> lines, Pattern once, Pattern sign) {
		List<List<Line>> outputs = new ArrayList<>(List.of(new ArrayList<>()));
		Set<String> seen = new HashSet<>();
		for (Line line : lines) {
			Matcher start = once.matcher(line.text);
			if (start.lookingAt() && !seen.add(start.group())) {
				seen.retainAll(Set.of(start.group()));
				outputs.add(new ArrayList<>());
			}
			outputs.getLast().add(line);
		}
		return outputs.stream().filter(output -> output.stream().anyMatch(line -> line.starts(sign))).toList();
	}

	static Stream<MatchResult> all(List<Line> lines, String regex) {
		return lines.stream().flatMap(line -> line.match(regex).stream());
	}

	/** The first group in the first line that matches; empty if none does. */
	static String value(List<Line> lines, String regex) {
		return all(lines, regex).map(match -> match.group(1)).findFirst().orElse("");
	}

	static List<String> quote(List<Line> lines, String regex) {
		return all(lines, regex).map(MatchResult::group).toList();
	}

	static OptionalLong time(String text) {
		try {
			return TIME.matcher(SPACES.matcher(text).replaceAll(" ")).results()
					.map(time -> LocalDateTime.parse(time.group(), TIME_FORMAT))
					.mapToLong(time -> time.toInstant(ZoneOffset.UTC).toEpochMilli()).max();
		} catch (DateTimeException e) {
			return OptionalLong.empty();
		}
	}

	boolean starts(Pattern pattern) {
		return pattern.matcher(text).lookingAt();
	}

	Optional<MatchResult> match(String regex) {
		Matcher matcher = PATTERNS.computeIfAbsent(regex, Pattern::compile).matcher(text);
		return matcher.matches() ? Optional.of(matcher) : Optional.empty();
	}

	/** The first group where the pattern first occurs; empty if it does not. */
	String find(String regex) {
		Matcher matcher = PATTERNS.computeIfAbsent(regex, Pattern::compile).matcher(text);
		return matcher.find() ? matcher.group(1) : "";
	}
}
