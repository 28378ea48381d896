package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeToken;

/** A piece of a DRBD file as it was read. {@link DrbdTree} is what is written, with origins; this one holds every character and no origin. */
public sealed interface DrbdFileTree {
	/** The piece byte for byte. */
	String source();

	/** The words that it begins with; at least one. */
	List<NativeToken> words();

	/** The first word. */
	default String key() {
		return words().get(0).unquoted();
	}

	default int offset() {
		return words().get(0).offset();
	}

	/** The source without the blanks and comments before it. */
	default String bare() {
		return source().substring(words().get(0).gap().length());
	}

	/** {@code words { body }}; without {@code close} where the file ends before it. */
	record Section(List<NativeToken> words, NativeToken open, List<DrbdFileTree> body, Optional<NativeToken> close) implements DrbdFileTree {
		public Section {
			words = List.copyOf(words);
			body = List.copyOf(body);
		}

		public List<Section> sections() {
			return body.stream().filter(Section.class::isInstance).map(Section.class::cast).toList();
		}

		public List<Entry> entries() {
			return body.stream().filter(Entry.class::isInstance).map(Entry.class::cast).toList();
		}

		/** The value of the first statement with this key. */
		public Optional<String> value(String key) {
			return entries().stream().filter(e -> e.key().equals(key)).findFirst().map(Entry::value);
		}

		/** The words without quotes, by one blank: {@code on an-node01.alteeve.com}. */
		public String name() {
			return text(words);
		}

		@Override
		public String source() {
			return join(words) + open.source() + body.stream().map(DrbdFileTree::source).collect(Collectors.joining()) + close.map(NativeToken::source).orElse("");
		}
	}

	/** {@code key words;}; without {@code end} where the semicolon is missing. At least one word. */
	record Entry(List<NativeToken> words, Optional<NativeToken> end) implements DrbdFileTree {
		public Entry {
			words = List.copyOf(words);
		}

		/** The values without quotes, separated by single spaces. */
		public String value() {
			return text(values());
		}

		public List<NativeToken> values() {
			return words.subList(1, words.size());
		}

		@Override
		public String source() {
			return join(words) + end.map(NativeToken::source).orElse("");
		}
	}

	/** What belongs to nothing: a brace too many, a semicolon alone, the blanks and comments at the end. */
	record Stray(NativeToken token) implements DrbdFileTree {
		@Override
		public List<NativeToken> words() {
			return List.of(token);
		}

		@Override
		public String source() {
			return token.source();
		}
	}

	static String text(List<NativeToken> words) {
		return words.stream().map(NativeToken::unquoted).collect(Collectors.joining(" "));
	}

	private static String join(List<NativeToken> words) {
		return words.stream().map(NativeToken::source).collect(Collectors.joining());
	}
}
