package org.clusterwright.formats.edits;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.values.Size;

/** Guesses how the design would spell a value from a native file. A wrong guess is harmless: each one is checked by generating the file. */
final class Spellings {
	private static final Pattern NUMBER = Pattern.compile("([0-9]{1,12})([kmgtsKMGT]?)");
	private static final int MOST_WORDS = 8;

	private Spellings() {
	}

	/** What a value of the design becomes if it is part of the changed text, or the changed text is part of it. */
	static Stream<String> edited(String value, String before, String after) {
		if (value.isEmpty() || before.isEmpty()) {
			return Stream.empty();
		}
		int at = before.indexOf(value);
		if (at < 0) {
			return value.contains(before) ? Stream.of(value.replace(before, after)) : Stream.empty();
		}
		String tail = before.substring(at + value.length());
		boolean framed = after.length() > at + tail.length() && after.startsWith(before.substring(0, at)) && after.endsWith(tail);
		return framed ? Stream.of(after.substring(at, after.length() - tail.length())) : Stream.empty();
	}

	/** The text and each of its words, as they are and with the units that native files leave out. */
	static List<String> of(String text) {
		return Stream.concat(WordChange.words(text).stream().limit(MOST_WORDS), Stream.of(text)).filter(w -> !w.isEmpty())
				.flatMap(w -> Stream.of(flag(w), Stream.of(w, w.replace(':', '-'), w.replaceFirst("%.*", "%")), withUnits(w)).flatMap(s -> s))
				.distinct().toList();
	}

	private static Stream<String> flag(String word) {
		return switch (word) {
			case "1", "y" -> Stream.of("yes");
			case "0", "n", "none" -> Stream.of("no");
			default -> Stream.empty();
		};
	}

	private static Stream<String> withUnits(String word) {
		Matcher matcher = NUMBER.matcher(word);
		if (!matcher.matches()) {
			return Stream.empty();
		}
		long number = Long.parseLong(matcher.group(1));
		String unit = matcher.group(2).toUpperCase(Locale.ROOT);
		if (!unit.isEmpty() && !unit.equals("S")) {
			return Stream.of(number + unit + "iB", number + unit + "iB/s");
		}
		Stream<String> sizes = Stream.of(Size.MIB, Size.KIB, 512L, 1L).map(u -> Size.ofBytes(number * u).toString());
		return Stream.concat(Stream.of(String.valueOf(number), number + "s", number + "ms", number * 100 + "ms", number + "KiB/s"), sizes);
	}
}
