package org.clusterwright.formats.imports;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeToken;

/** Finds the comments of a statement in a file whose comments begin with {@code #}. */
public final class HashComments {
	private static final Pattern BESIDE = Pattern.compile("[ \\t]*+#.*");
	private static final Pattern MARK = Pattern.compile("^#+ ?");

	private HashComments() {
	}

	/** The lines above a token, but not a comment at the end of the previous statement's line. */
	public static List<String> above(NativeToken token) {
		return texts(token.gap().lines().skip(token.offset() == token.gap().length() ? 0 : 1));
	}

	/** The comment that follows an offset on the same line. */
	public static List<String> beside(String text, int offset) {
		Matcher comment = BESIDE.matcher(text).region(offset, text.length());
		return comment.lookingAt() ? texts(Stream.of(comment.group())) : List.of();
	}

	private static List<String> texts(Stream<String> lines) {
		return lines.map(line -> MARK.matcher(line.strip()).replaceFirst("").strip()).filter(line -> !line.isEmpty()).toList();
	}
}
