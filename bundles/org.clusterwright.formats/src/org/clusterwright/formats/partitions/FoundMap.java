package org.clusterwright.formats.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.TableLine;

/** A multipath disk as multipath.conf, our patch for it or {@code multipath -l} describes it. Only the last lists its paths. */
record FoundMap(String name, String wwid, List<String> paths, int offset, int length) {
	private static final String WORD = "([A-Za-z0-9][A-Za-z0-9_.:-]{0,63})";
	private static final Pattern COMMENT = Pattern.compile("[#!].*");
	private static final Pattern BLOCK = Pattern.compile("\\bmultipath\\s*+\\{[^{}]*+\\}");
	private static final Pattern PATCHED = Pattern.compile("\\balias\\(\"" + WORD + "\", \"" + WORD + "\"\\)");
	private static final Pattern HEAD = Pattern.compile("^" + WORD + "(?: \\(" + WORD + "\\))? dm-[0-9]+ ");
	private static final Pattern PATH = Pattern.compile(" [0-9]+:[0-9]+:[0-9]+:[0-9]+ (sd[a-z]+) [0-9]+:");
	private static final Pattern WWID = setting("wwid");
	private static final Pattern ALIAS = setting("alias");

	private static Pattern setting(String key) {
		return Pattern.compile("\\b" + key + "[ \\t]++\"?" + WORD + "[\"\\s}]");
	}

	/** The aliases that a configuration gives. */
	static List<FoundMap> configured(String text) {
		String active = COMMENT.matcher(text).replaceAll(m -> " ".repeat(m.group().length()));
		return Stream.concat(BLOCK.matcher(active).results().flatMap(b -> of(b).stream()),
				PATCHED.matcher(active).results().map(m -> new FoundMap(m.group(2), m.group(1), List.of(), m.start(), m.group().length()))).toList();
	}

	private static Optional<FoundMap> of(MatchResult block) {
		Matcher wwid = WWID.matcher(block.group());
		Matcher alias = ALIAS.matcher(block.group());
		return wwid.find() && alias.find() ? Optional.of(new FoundMap(alias.group(1), wwid.group(1), List.of(), block.start() + wwid.start(1), wwid.group(1).length()))
				: Optional.empty();
	}

	/** The disks in the output of {@code multipath -l}. */
	static List<FoundMap> listed(String text) {
		List<FoundMap> maps = new ArrayList<>();
		TableLine.records(text).forEach(line -> {
			line.find(HEAD).ifPresent(m -> maps.add(new FoundMap(m.group(1), m.group(m.group(2) == null ? 1 : 2), new ArrayList<>(), line.offset(), line.length())));
			line.find(PATH).filter(m -> !maps.isEmpty()).ifPresent(m -> maps.getLast().paths.add(m.group(1)));
		});
		return maps;
	}

	String disk() {
		return "mapper/" + name;
	}

	NativeFact fact() {
		return new NativeFact(disk() + " wwid", wwid, offset, length);
	}
}
