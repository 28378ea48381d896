package org.clusterwright.model.netplan;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A YAML value as netplan sees it: every scalar is text. {@code start} and {@code end} are offsets in its file. */
public sealed interface Yaml {
	int start();

	int end();

	/** The value on one line. */
	String flow();

	/** A scalar. */
	record Text(String value, int start, int end) implements Yaml {
		/** No colon, because YAML 1.1 reads 52:54:00:12:34:56 as a number. */
		private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)[A-Za-z0-9/][\\w./+-]*");

		public Text(String value) {
			this(value, 0, 0);
		}

		public boolean needsQuotes() {
			return !PLAIN.matcher(value).matches();
		}

		@Override
		public String flow() {
			return needsQuotes() ? '"' + escaped(value) + '"' : value;
		}

		/** A text as it must stand between double quotes. */
		public static String escaped(String text) {
			StringBuilder out = new StringBuilder();
			for (char c : text.toCharArray()) {
				if (Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || c == 0xfeff || c >= 0xfffe) {
					out.append("\\u").append(String.format("%04x", (int) c));
				} else {
					out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
				}
			}
			return out.toString();
		}
	}

	/** A sequence. */
	record Items(List<Yaml> items, int start, int end) implements Yaml {
		public Items(List<? extends Yaml> items) {
			this(List.copyOf(items), 0, 0);
		}

		@Override
		public String flow() {
			return items.stream().map(Yaml::flow).collect(Collectors.joining(", ", "[", "]"));
		}
	}

	/** A mapping. A key may repeat, because netplan reads each in turn. */
	record Fields(List<Field> fields, int start, int end) implements Yaml {
		public Fields(List<Field> fields) {
			this(List.copyOf(fields), 0, 0);
		}

		/** The last scalar under a key. */
		public Optional<String> text(String key) {
			return fields.stream().filter(field -> field.key().value().equals(key))
					.flatMap(field -> field.value().text().stream()).reduce((_, second) -> second);
		}

		@Override
		public String flow() {
			return fields.stream().map(field -> field.key().flow() + ": " + field.value().flow())
					.collect(Collectors.joining(", ", "{", "}"));
		}
	}

	/** A key of a mapping, with its value. */
	record Field(Text key, Yaml value) {
	}

	/** The value of a scalar. */
	default Optional<String> text() {
		return this instanceof Text text ? Optional.of(text.value()) : Optional.empty();
	}
}
