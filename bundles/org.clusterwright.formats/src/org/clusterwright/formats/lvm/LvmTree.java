package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeToken;

/** A piece of a file in LVM's syntax, which lvm.conf and the metadata backups share. It holds every character that was read. */
public sealed interface LvmTree {
	Stream<NativeToken> tokens();

	/** {@code name { body }}. */
	record Group(NativeToken name, NativeToken open, List<LvmTree> body, Optional<NativeToken> close) implements LvmTree {
		@Override
		public Stream<NativeToken> tokens() {
			return Stream.of(Stream.of(name, open), body.stream().flatMap(LvmTree::tokens), close.stream()).flatMap(s -> s);
		}

		Stream<Group> groups() {
			return body.stream().filter(Group.class::isInstance).map(Group.class::cast);
		}

		/** The groups inside the group of this name. */
		List<Group> inside(String group) {
			return groups().filter(g -> g.name.text().equals(group)).flatMap(Group::groups).toList();
		}

		List<String> values(String key) {
			return body.stream().filter(t -> t instanceof Assignment a && a.key().text().equals(key)).findFirst().map(t -> ((Assignment) t).values()).orElse(List.of());
		}

		/** 0 if it is missing or no number. */
		long number(String key) {
			return values(key).stream().filter(v -> v.matches("[0-9]{1,10}")).mapToLong(Long::parseLong).findFirst().orElse(0);
		}
	}

	/** {@code key = value}; the value is one token, or those of a list with its brackets and commas. */
	record Assignment(NativeToken key, NativeToken sign, List<NativeToken> value) implements LvmTree {
		private static final Set<String> PUNCTUATION = Set.of("[", ",", "]");
		private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\\"])");

		@Override
		public Stream<NativeToken> tokens() {
			return Stream.concat(Stream.of(key, sign), value.stream());
		}

		boolean isList() {
			return value.get(0).text().equals("[");
		}

		/** The values without quotes. A backslash escapes only a backslash or a double quote. */
		List<String> values() {
			return items().map(Assignment::unquoted).toList();
		}

		/** The value as Clusterwright would write it. */
		String canonical() {
			List<String> items = items().map(t -> t.text().matches("-?[0-9.]+") ? t.text() : LvmSetting.quote(unquoted(t))).toList();
			return !isList() ? items.get(0) : items.isEmpty() ? "[ ]" : "[ " + String.join(", ", items) + " ]";
		}

		/** The value as it is in the file. */
		String written() {
			return value.stream().map(NativeToken::source).collect(Collectors.joining()).substring(value.get(0).gap().length());
		}

		int end() {
			return value.getLast().offset() + value.getLast().text().length();
		}

		private Stream<NativeToken> items() {
			return value.stream().filter(t -> !PUNCTUATION.contains(t.text()));
		}

		private static String unquoted(NativeToken token) {
			return token.text().startsWith("'") ? token.text().replace("'", "") : ESCAPE.matcher(token.unquoted()).replaceAll("$1");
		}
	}

	/** What belongs to no statement, and the blanks and comments at the end of the file. */
	record Stray(List<NativeToken> words) implements LvmTree {
		@Override
		public Stream<NativeToken> tokens() {
			return words.stream();
		}
	}
}
