package org.clusterwright.model.catalog;

import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.PortRange;
import org.clusterwright.model.values.Rate;
import org.clusterwright.model.values.Size;
import org.clusterwright.model.values.TimeZones;
import org.clusterwright.model.values.YesNo;

/** What a parameter takes. {@link #check} throws with a message for the user when a text is not of the type. */
public sealed interface ValueType {
	void check(String text);

	/** Whether a text is of the type. */
	default boolean accepts(String text) {
		try {
			check(text);
			return true;
		} catch (IllegalArgumentException e) {
			return false;
		}
	}

	/** For hovers and proposals: "a duration in whole seconds, 0s to 1h". */
	String describe();

	/**
	 * The value as a native file says it: a duration, size or rate as a bare number in the file's unit, a flag as one of two words. What is not of
	 * the type (a secret's placeholder, a mistake the rules report) stays as it is.
	 */
	default String nativeText(String text, String yes, String no) {
		try {
			return switch (this) {
				case Time t -> String.valueOf(Duration.parse(text).millis() / t.unitMillis());
				case Bytes b -> String.valueOf(Size.parse(text).bytes() / b.unit());
				case Speed s -> String.valueOf(Rate.parse(text).bytesPerSecond() / s.unit());
				case Flag f -> YesNo.parse(text) ? yes : no;
				case Text x -> text;
				case Word x -> text;
				case Number x -> text;
				case Ip x -> text;
				case Subnet x -> text;
				case Form x -> text;
				case Path x -> text;
				case Written x -> text;
				case Ports x -> text;
				case Zone x -> text;
			};
		} catch (IllegalArgumentException e) {
			return text;
		}
	}

	/** The value of a native file as a design says it: a bare number gets its unit. */
	default String designText(String text) {
		if (!text.matches("[0-9]{1,15}")) {
			return text;
		}
		return switch (this) {
			case Time t -> Long.parseLong(text) * t.unitMillis() % 1000 == 0 ? Long.parseLong(text) * t.unitMillis() / 1000 + "s" : Long.parseLong(text) * t.unitMillis() + "ms";
			case Bytes b -> Size.ofBytes(Long.parseLong(text) * b.unit()).toString();
			default -> text;
		};
	}

	record Text() implements ValueType {
		@Override
		public void check(String text) {
			for (int i = 0; i < text.length(); i++) {
				if (text.charAt(i) < ' ') {
					throw new IllegalArgumentException("line breaks and control characters are not allowed here");
				}
			}
		}

		@Override
		public String describe() {
			return "any text";
		}
	}

	/** One of a fixed set of words. */
	record Word(List<String> words) implements ValueType {
		public Word {
			words = List.copyOf(words);
		}

		@Override
		public void check(String text) {
			if (!words.contains(text)) {
				throw new IllegalArgumentException("'" + text + (words.size() == 1 ? "' is not supported yet; use " : "' is not one of ") + String.join(", ", words)
						+ words.stream().filter(word -> words.size() > 1 && word.equalsIgnoreCase(text)).map(word -> "; did you mean " + word + "?").findFirst().orElse(""));
			}
		}

		@Override
		public String describe() {
			return "one of " + String.join(", ", words);
		}
	}

	record Number(long min, long max) implements ValueType {
		@Override
		public void check(String text) {
			long value = Counts.parse(text);
			if (value < min || value > max) {
				throw new IllegalArgumentException(text + " is out of range; it must be " + min + " to " + max);
			}
		}

		@Override
		public String describe() {
			return "a whole number, " + min + " to " + max;
		}
	}

	/** A duration that the native file writes in whole {@code unitMillis}; min and max in milliseconds. */
	record Time(long unitMillis, long min, long max) implements ValueType {
		@Override
		public void check(String text) {
			long millis = Duration.parse(text).millis();
			if (millis % unitMillis != 0) {
				throw new IllegalArgumentException("'" + text + "' is not a multiple of " + unit(unitMillis));
			}
			if (millis < min || millis > max) {
				throw new IllegalArgumentException("'" + text + "' is out of range; it must be " + min / unitMillis + " to " + max / unitMillis + " (in units of " + unit(unitMillis) + ")");
			}
		}

		@Override
		public String describe() {
			return "a duration in multiples of " + unit(unitMillis);
		}

		private static String unit(long millis) {
			return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
		}
	}

	/** A size that the native file writes in whole {@code unit} bytes; min and max in bytes. */
	record Bytes(long unit, long min, long max) implements ValueType {
		@Override
		public void check(String text) {
			long bytes = Size.parse(text).bytes();
			if (bytes % unit != 0) {
				throw new IllegalArgumentException("'" + text + "' is not a multiple of " + Size.ofBytes(unit));
			}
			if (bytes < min || bytes > max) {
				throw new IllegalArgumentException("'" + text + "' is out of range; it must be " + Size.ofBytes(min) + " to " + Size.ofBytes(max));
			}
		}

		@Override
		public String describe() {
			return "a size, " + Size.ofBytes(min) + " to " + Size.ofBytes(max);
		}
	}

	/** A transfer rate in whole {@code unit} bytes per second; min and max in bytes per second. */
	record Speed(long unit, long min, long max) implements ValueType {
		@Override
		public void check(String text) {
			long rate = Rate.parse(text).bytesPerSecond();
			if (rate % unit != 0) {
				throw new IllegalArgumentException("'" + text + "' is not a multiple of " + Size.ofBytes(unit) + "/s");
			}
			if (rate < min || rate > max) {
				throw new IllegalArgumentException("'" + text + "' is out of range; it must be " + Size.ofBytes(min) + "/s to " + Size.ofBytes(max) + "/s");
			}
		}

		@Override
		public String describe() {
			return "a rate, " + Size.ofBytes(min) + "/s to " + Size.ofBytes(max) + "/s";
		}
	}

	record Flag() implements ValueType {
		@Override
		public void check(String text) {
			YesNo.parse(text);
		}

		@Override
		public String describe() {
			return "yes or no";
		}
	}

	record Ip(boolean allowsIpv6) implements ValueType {
		@Override
		public void check(String text) {
			if (allowsIpv6) {
				Address.parseAny(text);
			} else {
				Address.parse(text);
			}
		}

		@Override
		public String describe() {
			return allowsIpv6 ? "an IPv4 or IPv6 address" : "an IPv4 address";
		}
	}

	record Subnet() implements ValueType {
		@Override
		public void check(String text) {
			read(text);
		}

		/** An address is a subnet of its own. Throws like {@link #check}. */
		public static Cidr read(String text) {
			if (text.contains("/")) {
				return Cidr.parseAny(text);
			}
			Address address = Address.parseAny(text);
			return Cidr.around(address, address.version().width());
		}

		@Override
		public String describe() {
			return "an IP address, or a subnet in CIDR notation";
		}
	}

	/** Text of a fixed form, such as a host name. */
	record Form(String regex, String describe) implements ValueType {
		@Override
		public void check(String text) {
			if (!text.matches(regex)) {
				throw new IllegalArgumentException("'" + text + "' is not " + describe);
			}
		}
	}

	/** An absolute path without {@code ..} and control characters. */
	record Path() implements ValueType {
		@Override
		public void check(String text) {
			if (!text.startsWith("/") || List.of(text.split("/")).contains("..") || text.chars().anyMatch(c -> c < ' ')) {
				throw new IllegalArgumentException("'" + text + "' must be an absolute path without ..");
			}
		}

		@Override
		public String describe() {
			return "an absolute path";
		}
	}

	/** A file that a daemon writes as root: anywhere but among the system's own. */
	record Written() implements ValueType {
		private static final Pattern SYSTEM = Pattern.compile("/+(?:bin|boot|dev|etc|lib|lib64|proc|root|sbin|sys|usr)(?:/.*)?");

		@Override
		public void check(String text) {
			PATH.check(text);
			if (SYSTEM.matcher(text.replace("/./", "/")).matches()) {
				throw new IllegalArgumentException("root would write to " + text + ", which is in a system directory; use a file under /var");
			}
		}

		@Override
		public String describe() {
			return "an absolute path to an output file, outside the system directories";
		}
	}

	/** A port of TCP or UDP, or a range of them: {@code 80}, {@code 5900-5999}. */
	record Ports() implements ValueType {
		@Override
		public void check(String text) {
			PortRange.parse(text);
		}

		@Override
		public String describe() {
			return "a port or a range of ports, 1 to 65535";
		}
	}

	/** A name from the tz database. */
	record Zone() implements ValueType {
		@Override
		public void check(String text) {
			TimeZones.check(text);
		}

		@Override
		public String describe() {
			return "a time zone, such as Europe/Berlin or UTC";
		}
	}

	ValueType TEXT = new Text();
	ValueType FLAG = new Flag();
	ValueType IP = new Ip(false);
	ValueType ANY_IP = new Ip(true);
	ValueType SUBNET = new Subnet();
	ValueType HOST = new Form("[A-Za-z0-9][A-Za-z0-9.:_-]{0,252}", "a host name or an IP address");
	ValueType MAIL = new Form("\\w[\\w.+-]{0,63}@[A-Za-z0-9][A-Za-z0-9.-]{0,252}", "an email address");
	ValueType PACKAGE = new Form("[A-Za-z0-9](?:[\\w.+-]{0,98}[\\w+])?", "a package name");
	ValueType PATH = new Path();
	ValueType WRITTEN = new Written();
	ValueType PORTS = new Ports();
	ValueType TIME_ZONE = new Zone();

	static ValueType word(String... words) {
		return new Word(List.of(words));
	}

	static ValueType number(long min, long max) {
		return new Number(min, max);
	}

	/** Whole seconds from min to max. */
	static ValueType seconds(long min, long max) {
		return new Time(1000, min * 1000, max * 1000);
	}

	/** Whole milliseconds from min to max. */
	static ValueType millis(long min, long max) {
		return new Time(1, min, max);
	}
}
