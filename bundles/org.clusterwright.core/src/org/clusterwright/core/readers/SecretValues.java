package org.clusterwright.core.readers;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.XmlEscape;

/** Hides known passwords in what programs print. */
public final class SecretValues {
	public static final String HIDDEN = "(hidden)";

	private final List<Pattern> hidden;

	/** A secret that is part of a longer word is left, since hiding it there would give it away. */
	public SecretValues(Stream<String> values) {
		hidden = values.filter(value -> !value.isBlank())
				.flatMap(value -> Stream.of(value, XmlEscape.ATTRIBUTE.escape(value))).distinct()
				.sorted(Comparator.comparing(String::length).reversed())
				.map(value -> Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(value) + "(?![A-Za-z0-9])")).toList();
	}

	public String hiddenIn(String text) {
		String shown = text;
		for (Pattern secret : hidden) {
			shown = secret.matcher(shown).replaceAll(HIDDEN);
		}
		return shown;
	}
}
