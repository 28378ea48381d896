package org.clusterwright.formats.meaning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.values.Cidr;

/** An edited file without the user's comments, and with the new lines laid out as generated ones are. */
public record TidyText(String text, List<Comment> comments) {
	private static final Pattern XML = Pattern.compile("(?s)<!--(.*?)-->");
	private static final Pattern TRAILING = Pattern.compile("\"[^\"\n]*+\"|#(.*)");
	private static final Pattern AFTER_SPACE = Pattern.compile("\"[^\"\n]*+\"|'[^'\n]*+'|(?<!\\S)#(.*)");
	/** To corosync, NetworkManager and ifupdown, a # after a value is part of it. */
	private static final Pattern WHOLE_LINE = Pattern.compile("(?m)^[ \\t]*+#(.*)");
	private static final Pattern TAG = Pattern.compile("<([\\w:-]++)((?:\\s++[\\w:-]++=(?:\"[^\"]*+\"|'[^']*+'))++)");
	private static final Pattern ATTRIBUTE = Pattern.compile("\\s++([\\w:-]++)=([\"'])(.*?)\\2");
	private static final Pattern PREFIX = Pattern.compile("\\s*PREFIX=[\"']?([12]?[0-9]|3[0-2])[\"']?\\s*");
	private static final Pattern DRBD_STATEMENT = Pattern.compile("(?:\"[^\"]*+\"|[^{};])*+[{};]?");

	/** @param subject the line that it ends, or else the next one */
	public record Comment(String text, String subject) {
	}

	public static TidyText of(NativeFile file, String typed) {
		Pattern syntax = switch (file.syntax()) {
			case XML -> XML;
			case DRBD, HOSTS -> TRAILING;
			case IFCFG, YAML -> AFTER_SPACE;
			default -> file.path().text().endsWith("/nftables.conf") ? TRAILING : WHOLE_LINE;
		};
		String base = file.content().text();
		Set<String> known = syntax.matcher(base).results().map(found -> found.group().strip())
				.collect(Collectors.toSet());
		StringBuilder bare = new StringBuilder();
		Map<Integer, String> places = new LinkedHashMap<>();
		Matcher found = syntax.matcher(typed);
		while (found.find()) {
			if (found.group(1) != null && !known.contains(found.group().strip())) {
				found.appendReplacement(bare, "");
				int line = bare.lastIndexOf("\n") + 1;
				places.merge(line, found.group(1), (first, second) -> first + "\n" + second);
				// Not empty, so that the line is not taken for one of the generated blank ones.
				bare.append(' ');
			}
		}
		String text = found.appendTail(bare).toString();
		List<Comment> comments = new ArrayList<>();
		places.forEach((line, words) -> words.lines().map(String::strip).filter(one -> !one.isEmpty()).forEach(
				one -> comments.add(new Comment(one, text.substring(line).strip().lines().findFirst().orElse("")))));
		return new TidyText(laidOut(file, text), comments);
	}

	static String withoutHashComments(String text) {
		return TRAILING.matcher(text).replaceAll(found -> found.group(1) == null ? "$0" : "");
	}

	/** With the order of attributes and the quotes that the generated file has. */
	private static String likeGenerated(MatchResult tag, String base) {
		String sample = TAG.matcher(base).results().filter(other -> other.group(1).equals(tag.group(1)))
				.map(other -> other.group(2)).findFirst().orElse("");
		String quote = sample.endsWith("'") ? "'" : "\"";
		return sample.isEmpty() ? tag.group() : ATTRIBUTE.matcher(tag.group(2)).results()
				.sorted(Comparator.comparingLong(one -> Integer.toUnsignedLong(sample.indexOf(" " + one.group(1)
				+ "="))))
				.map(one -> one.group(3).contains(quote) ? one.group() : " " + one.group(1) + "=" + quote
				+ one.group(3) + quote)
				.collect(Collectors.joining("", "<" + tag.group(1), ""));
	}

	private static Stream<String> parts(NativeFile file, String line) {
		Matcher prefix = PREFIX.matcher(line);
		if (file.syntax() == NativeSyntax.IFCFG && prefix.matches() && file.content().text().contains("\nNETMASK=")) {
			return Stream.of("NETMASK=\"" + Cidr.parse("0.0.0.0/" + prefix.group(1)).netmask() + "\"");
		}
		if (file.syntax() == NativeSyntax.XML) {
			return Stream.of(TAG.matcher(line)
					.replaceAll(tag -> Matcher.quoteReplacement(likeGenerated(tag, file.content().text()))));
		}
		return file.syntax() == NativeSyntax.DRBD && !line.strip().startsWith("#")
				? DRBD_STATEMENT.matcher(line).results().map(MatchResult::group) : Stream.of(line);
	}

	private static String laidOut(NativeFile file, String text) {
		Set<String> known = file.content().text().lines().collect(Collectors.toSet());
		return text.lines().flatMap(line -> known.contains(line) ? Stream.of(line)
				: parts(file, line).filter(part -> !part.isBlank()).map(String::stripTrailing))
				.collect(Collectors.joining("\n", "", "\n"));
	}
}
