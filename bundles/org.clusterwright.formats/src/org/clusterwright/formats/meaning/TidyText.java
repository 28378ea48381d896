package org.clusterwright.formats.meaning;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;

/** An edited file without the user's comments, and with the new lines laid out as generated ones are. */
public record TidyText(String text, List<Comment> comments) {
	private static final Pattern XML = Pattern.compile("(?s)<!--(.*?)-->");
	private static final Pattern TRAILING = Pattern.compile("\"[^\"\n]*+\"|#(.*)");
	private static final Pattern AFTER_SPACE = Pattern.compile("\"[^\"\n]*+\"|'[^'\n]*+'|(?<!\\S)#(.*)");
	/** To corosync, NetworkManager and ifupdown, a # after a value is part of it. */
	private static final Pattern WHOLE_LINE = Pattern.compile("(?m)^[ \\t]*+#(.*)");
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

	private static String laidOut(NativeFile file, String text) {
		Set<String> known = file.content().text().lines().collect(Collectors.toSet());
		return text.lines().flatMap(line -> known.contains(line) ? Stream.of(line)
				: (file.syntax() == NativeSyntax.DRBD && !line.strip().startsWith("#")
						? DRBD_STATEMENT.matcher(line).results().map(part -> part.group()) : Stream.of(line))
						.filter(part -> !part.isBlank()).map(String::stripTrailing))
				.collect(Collectors.joining("\n", "", "\n"));
	}
}
