package org.clusterwright.tests.states;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Regular expressions that are compiled once. The model uses none of the product's readers. */
final class Texts {
	private static final Map<String, Pattern> PATTERNS = Collections.synchronizedMap(new HashMap<>());

	private Texts() {
	}

	static Matcher match(String pattern, String text) {
		return PATTERNS.computeIfAbsent(pattern, Pattern::compile).matcher(text);
	}

	/** The first group of each match. */
	static List<String> all(String pattern, String text) {
		return match(pattern, text).results().map(result -> result.group(1)).toList();
	}

	/** The first group of the first match; or empty. */
	static String first(String pattern, String text) {
		Matcher match = match(pattern, text);
		return match.find() ? match.group(1) : "";
	}

	static String lines(Stream<String> lines) {
		return lines.map(line -> line + "\n").collect(Collectors.joining());
	}

	static String sha256(String text) {
		try {
			return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
					.digest(text.getBytes(StandardCharsets.UTF_8)));
		} catch (NoSuchAlgorithmException e) {
			throw new IllegalStateException(e);
		}
	}
}
