package org.clusterwright.formats.corosync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.findings.Lines;

/** Reads corosync.conf of any version. Each line opens a section, closes one, or is {@code key: value}. */
public final class CorosyncParser implements NativeReader<NativeLine> {
	private static final int MAX_DEPTH = 20;

	@Override
	public ReadResult<NativeLine> read(String text) {
		return new ReadResult<>(NativeLine.split(text), parse(text).errors());
	}

	@Override
	public String print(List<NativeLine> tree) {
		return tree.stream().map(NativeLine::source).collect(Collectors.joining());
	}

	/** The second {@code token} of a section is called {@code token:2}; no key can contain a colon. */
	public static ParsedConfig parse(String text) {
		ParsedConfig parsed = new ParsedConfig(ConfigFile.COROSYNC, "");
		Lines places = new Lines(text);
		Deque<ConfigElement> open = new ArrayDeque<>(List.of(parsed.root()));
		Map<List<Object>, Integer> uses = new HashMap<>();
		List<String> comment = new ArrayList<>();
		for (NativeLine line : NativeLine.split(text)) {
			String words = line.key();
			if (words.isEmpty()) {
				Optional.of(line.source().replaceFirst("^\\s*+#*+", "").strip()).filter(c -> !c.isEmpty()).ifPresent(comment::add);
				continue;
			}
			int colon = words.indexOf(':');
			if (words.endsWith("{") && words.length() > 1 && open.size() <= MAX_DEPTH) {
				open.push(parsed.add(open.peek(), words.substring(0, words.length() - 1).strip(), line.offset(), line.length()));
				parsed.comment(open.peek(), "", comment);
			} else if (words.equals("}") && open.size() > 1) {
				open.pop();
			} else if (colon > 0 && !words.substring(0, colon).strip().matches(".*\\s.*")) {
				String key = words.substring(0, colon).strip();
				int use = uses.merge(List.of(open.peek(), key), 1, Integer::sum);
				String name = use == 1 ? key : key + ":" + use;
				parsed.set(open.peek(), name, words.substring(colon + 1).strip(), line.offset(), line.length());
				parsed.comment(open.peek(), name, comment);
			} else {
				parsed.errors().add(new ReadError(places.place(line.offset(), line.length()), problem(words)));
			}
			comment.clear();
		}
		if (open.size() > 1) {
			parsed.errors().add(new ReadError(places.place(text.length(), 0), "the section " + open.peek().tag() + " is not closed"));
		}
		return parsed;
	}

	private static String problem(String line) {
		if (line.equals("}")) {
			return "there is no section to close here";
		}
		return line.endsWith("{") && line.length() > 1 ? "this is nested too deeply" : "expected \"key: value\", \"section {\" or \"}\"";
	}
}
