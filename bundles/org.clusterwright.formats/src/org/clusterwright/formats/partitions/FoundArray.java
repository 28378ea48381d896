package org.clusterwright.formats.partitions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.model.values.Size;

/** A software RAID array as /proc/mdstat, mdadm.conf or its step describes it. The spares are the last members; {@code settings} are in the design's spelling. */
record FoundArray(TableLine line, String name, String level, List<String> members, Map<String, String> settings) {
	static final String SECTORS = "measured-sectors";
	private static final String METADATA = "metadata";
	private static final Map<String, String> DEFAULTS = Map.of(METADATA, "1.2", "chunk", "512KiB", "spares", "0", "bitmap", "none");
	/** A statement of mdstat or mdadm.conf goes on over indented lines. */
	private static final Pattern ENTRY = Pattern.compile("(?m)^(?:(md\\w{1,30}) : |ARRAY[ \\t]++/dev/(md/?\\w{1,30})).{0,2000}+(?:\\r?\\n[ \\t].{0,2000}+){0,8}+"
			+ "|^array=/dev/(\\w{1,30})\\nmembers=(?s:.{0,3000}?)\\nmdadm --create .{0,500}+");
	private static final Pattern MEMBER = Pattern.compile("(?<= )([\\w/!-]++)\\[([0-9]{1,4})\\](\\(S\\))?");
	private static final Pattern LEVEL = Pattern.compile("(?: raid|level=(?:raid)?| (?=linear))([0-9]{1,2}|linear)\\b");
	private static final Pattern DEVICES = Pattern.compile("\\s(?:devices=|members='?)(/dev/[\\w/.:-]++(?:[, ]/dev/[\\w/.:-]++)*+)(?![*?\\[])");
	private static final Map<String, Pattern> SETTINGS = new TreeMap<>(Map.of(METADATA, Pattern.compile("(?:metadata=0?|super )(0\\.90|1\\.[012])"),
			"chunk", Pattern.compile("(?:chunk=| (?=[0-9]++[kK] chunk))([0-9]{1,7})"), "spares", Pattern.compile("(?:spares|spare-devices)=([0-9]{1,2})"),
			"bitmap", Pattern.compile("bitmap=(internal)")));
	private static final Pattern BLOCKS = Pattern.compile(" ([0-9]{1,15}) blocks");

	static long count(String text) {
		return ENTRY.matcher(text).results().count();
	}

	static List<FoundArray> in(String text) {
		return ENTRY.matcher(text).results().map(FoundArray::of).toList();
	}

	private static FoundArray of(MatchResult entry) {
		String text = entry.group();
		Map<String, String> settings = new TreeMap<>();
		SETTINGS.forEach((key, pattern) -> first(pattern, text).ifPresent(value -> settings.put(key, value)));
		settings.computeIfPresent("chunk", (key, kib) -> Size.ofBytes(Long.parseLong(kib) * Size.KIB).text());
		List<String> members = entry.group(1) != null ? running(text, settings) : first(DEVICES, text).map(d -> List.of(d.replace("/dev/", "").split("[, ]"))).orElse(List.of());
		settings.entrySet().removeAll(DEFAULTS.entrySet());
		String name = Stream.of(entry.group(1), entry.group(2), entry.group(3)).filter(Objects::nonNull).findFirst().orElseThrow().replaceFirst("/(?=[0-9]+$)", "");
		return new FoundArray(new TableLine(entry.start(), text.lines().findFirst().orElseThrow()), name, first(LEVEL, text).orElse(""), members, settings);
	}

	/** The members in /proc/mdstat, and what only it says. */
	private static List<String> running(String text, Map<String, String> settings) {
		List<MatchResult> members = MEMBER.matcher(text).results()
				.sorted(Comparator.comparing((MatchResult m) -> m.group(3) != null).thenComparing(m -> Integer.valueOf(m.group(2)))).toList();
		settings.put("spares", String.valueOf(members.stream().filter(m -> m.group(3) != null).count()));
		settings.put("bitmap", text.contains("bitmap: ") && !text.contains("file: ") ? "internal" : "none");
		first(BLOCKS, text).ifPresent(blocks -> settings.put(SECTORS, String.valueOf(2 * Long.parseLong(blocks))));
		if (settings.containsKey(SECTORS) && !text.contains(" super ")) {
			settings.put(METADATA, "0.90");
		}
		return members.stream().map(m -> m.group(1).replace('!', '/')).toList();
	}

	private static Optional<String> first(Pattern pattern, String text) {
		return pattern.matcher(text).results().findFirst().map(m -> m.group(1));
	}

	boolean isComplete() {
		return !level.isEmpty() && !members.isEmpty();
	}

	List<NativeFact> facts() {
		Map<String, String> all = new TreeMap<>(settings);
		all.remove(SECTORS);
		all.put("level", level);
		all.put("members", members.stream().sorted().collect(Collectors.joining(" ")));
		return all.entrySet().stream().filter(e -> !e.getValue().isEmpty()).map(e -> line.fact(name + " " + e.getKey(), e.getValue())).toList();
	}
}
