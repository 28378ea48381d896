package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdOptions;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Size;

/** From DRBD's units to the design's: the inverse of what the printer of the options does. */
final class DrbdUnits {
	private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,18})([sSkKmMgG]?)");

	private DrbdUnits() {
	}

	/** The value in the design's units; absent unless it is valid and generates exactly these words again. */
	static Optional<String> exact(DrbdDialect dialect, String section, SettingSpec spec, List<String> words) {
		ValueType type = spec.type();
		try {
			String value = design(dialect, section, spec, words);
			type.check(value);
			return Optional.of(value).filter(v -> words.isEmpty() || DrbdOptions.nativeText(type, v).equals(words.get(0)));
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}

	/** @throws IllegalArgumentException when the words are not what an option of the type has */
	static String design(DrbdDialect dialect, String section, SettingSpec spec, List<String> words) {
		ValueType type = spec.type();
		if (!dialect.keeps(section, spec.key()) || dialect.hasNetProtocol() && spec.key().equals("protocol") && !section.equals("net")) {
			throw new IllegalArgumentException("DRBD " + dialect.version() + " has a newer spelling for this option");
		}
		if (type instanceof ValueType.Flag && dialect.hasBooleans() && !section.equals("global")) {
			return Optional.of(String.join(" ", words)).filter(w -> w.matches("yes|no")).orElseThrow(() -> new IllegalArgumentException("it must be yes or no"));
		}
		if (type instanceof ValueType.Flag) {
			if (!words.isEmpty()) {
				throw new IllegalArgumentException("this option takes no value");
			}
			return "yes";
		}
		if (words.size() != 1) {
			throw new IllegalArgumentException(words.isEmpty() ? "a value is missing" : "this option takes one value");
		}
		String word = words.get(0);
		return switch (type) {
			case ValueType.Time t -> time(Counts.parse(word), t.unitMillis());
			case ValueType.Speed s -> Size.ofBytes(bytes(word, s.unit())) + "/s";
			case ValueType.Bytes b -> Size.ofBytes(bytes(word, b.unit())).toString();
			default -> word;
		};
	}

	private static String time(long count, long unitMillis) {
		if (count > Long.MAX_VALUE / unitMillis) {
			throw new IllegalArgumentException("the number is too large");
		}
		long millis = count * unitMillis;
		return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
	}

	private static long bytes(String word, long unit) {
		Matcher amount = AMOUNT.matcher(word);
		if (!amount.matches()) {
			throw new IllegalArgumentException("it must be a number, optionally followed by K, M or G");
		}
		long factor = switch (amount.group(2)) {
			case "k", "K" -> Size.KIB;
			case "m", "M" -> Size.MIB;
			case "g", "G" -> Size.GIB;
			case "s", "S" -> 512;
			default -> unit;
		};
		long count = Long.parseLong(amount.group(1));
		if (count > Long.MAX_VALUE / factor) {
			throw new IllegalArgumentException("the number is too large");
		}
		return count * factor;
	}
}
