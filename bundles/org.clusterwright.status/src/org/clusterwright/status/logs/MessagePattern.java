package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.text.VisibleText;

/**
 * How a daemon words a message: {@code fence {node} success}. {@code {name}} is one word, {@code {name...}} several, {@code ...} anything. What comes behind the pattern does not
 * matter, unless it ends in {@code $}. Regular expressions would do, but not for millions of lines, and rules are easier to read like this.
 */
final class MessagePattern {
	private sealed interface Part {
	}

	private record Literal(byte[] text) implements Part {
		/** Mostly the first characters differ. */
		boolean isAt(byte[] line, int at, int to) {
			if (at + text.length > to) {
				return false;
			}
			for (int i = 0; i < text.length; i++) {
				if (line[at + i] != text[i]) {
					return false;
				}
			}
			return true;
		}
	}

	private record Word(String name) implements Part {
	}

	private record Rest(String name) implements Part {
	}

	private record Anything() implements Part {
	}

	private record End() implements Part {
	}

	private final Part[] parts;
	/** With which most other messages do not begin; empty where any may. */
	private final byte[] first;
	/** Where anything may come first: the longest words that the message must have. */
	private final Optional<ByteSearch> needed;

	MessagePattern(String pattern) {
		String written = pattern.endsWith("$") ? pattern.substring(0, pattern.length() - 1) : pattern;
		List<Part> read = new ArrayList<>();
		int at = 0;
		while (at < written.length()) {
			int brace = written.indexOf('{', at);
			int dots = written.indexOf("...", at);
			if (dots == at) {
				read.add(new Anything());
				at += 3;
			} else if (brace == at) {
				int close = written.indexOf('}', at);
				String name = written.substring(at + 1, close);
				read.add(name.endsWith("...") ? new Rest(name.substring(0, name.length() - 3)) : new Word(name));
				at = close + 1;
			} else {
				int end = Math.min(brace < 0 ? written.length() : brace, dots < 0 ? written.length() : dots);
				read.add(new Literal(written.substring(at, end).getBytes(StandardCharsets.UTF_8)));
				at = end;
			}
		}
		if (pattern.endsWith("$")) {
			read.add(new End());
		}
		parts = read.toArray(Part[]::new);
		first = parts[0] instanceof Literal literal ? literal.text() : new byte[0];
		needed = !(parts[0] instanceof Anything) ? Optional.empty() : read.stream().filter(Literal.class::isInstance).map(part -> ((Literal) part).text())
				.max(Comparator.comparingInt(text -> text.length)).map(ByteSearch::of);
	}

	boolean mayBeginWith(int character) {
		return first.length == 0 || first[0] == (byte) character;
	}

	boolean matches(byte[] line, int from, int to) {
		return mayMatch(line, from, to) && matches(0, line, from, to, new int[parts.length * 2]);
	}

	private boolean mayMatch(byte[] line, int from, int to) {
		int last = first.length - 1;
		if (last >= 0) {
			// Many of a program's messages begin alike.
			return from + last < to && line[from + last] == first[last] && line[from] == first[0];
		}
		return from < to && (needed.isEmpty() || needed.get().find(line, from, to) >= 0);
	}

	/** The words at the names of the pattern, safe to show; absent where the message is another one. */
	Optional<Map<String, String>> match(byte[] line, int from, int to) {
		int[] places = new int[parts.length * 2];
		if (!mayMatch(line, from, to) || !matches(0, line, from, to, places)) {
			return Optional.empty();
		}
		Map<String, String> words = new LinkedHashMap<>();
		for (int i = 0; i < parts.length; i++) {
			switch (parts[i]) {
				case Word word -> words.put(word.name(), VisibleText.of(line, places[2 * i], places[2 * i + 1]));
				case Rest rest -> words.put(rest.name(), VisibleText.of(line, places[2 * i], places[2 * i + 1]).strip());
				case Literal literal -> {
				}
				case Anything anything -> {
				}
				case End end -> {
				}
			}
		}
		return Optional.of(words);
	}

	/** @param places of each part: where it begins and ends */
	private boolean matches(int part, byte[] line, int at, int to, int[] places) {
		if (part == parts.length) {
			return true;
		}
		return switch (parts[part]) {
			case Literal literal -> literal.isAt(line, at, to) && matches(part + 1, line, at + literal.text().length, to, places);
			case Rest rest -> words(part, line, at, to, places);
			case End end -> at == to || line[at] == ' ' && (at + 1 == to || line[at + 1] == '|');
			case Word word -> word(part, line, at, to, places);
			case Anything anything -> {
				boolean found = false;
				for (int begin = at; begin <= to && !found; begin++) {
					found = (begin == at || line[begin - 1] == ' ') && mayBegin(part + 1, line, begin, to) && matches(part + 1, line, begin, to, places);
				}
				yield found;
			}
		};
	}

	/** As few as will do; at the end of a pattern, all but the details that Pacemaker adds after a bar. */
	private boolean words(int part, byte[] line, int at, int to, int[] places) {
		boolean isLast = part == parts.length - 1;
		for (int behind = at; behind < to; behind++) {
			if (isLast ? line[behind] == '|' && behind > at && line[behind - 1] == ' ' : mayBegin(part + 1, line, behind, to) && matches(part + 1, line, behind, to, places)) {
				return take(part, at, behind, places);
			}
		}
		return isLast && take(part, at, to, places);
	}

	private boolean mayBegin(int part, byte[] line, int at, int to) {
		return !(parts[part] instanceof Literal literal) || at < to && line[at] == literal.text()[0];
	}

	private boolean word(int part, byte[] line, int at, int to, int[] places) {
		int end = at;
		while (end < to && line[end] != ' ') {
			end++;
		}
		if (part == parts.length - 1) {
			// The end of a sentence is no part of a name.
			while (end > at && (line[end - 1] == '.' || line[end - 1] == ',')) {
				end--;
			}
			return end > at && take(part, at, end, places);
		}
		for (int behind = end; behind > at; behind--) {
			if (mayBegin(part + 1, line, behind, to) && matches(part + 1, line, behind, to, places)) {
				return take(part, at, behind, places);
			}
		}
		return false;
	}

	private static boolean take(int part, int begin, int end, int[] places) {
		places[2 * part] = begin;
		places[2 * part + 1] = end;
		return true;
	}
}
