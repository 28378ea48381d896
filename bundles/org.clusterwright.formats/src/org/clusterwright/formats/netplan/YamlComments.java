package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.netplan.NetplanEntry;

/** Finds the comments in YAML. */
final class YamlComments {
	private static final Pattern CODE = Pattern.compile("^(?:[^\"'#]++|\"[^\"]*+\"|'[^']*+'|(?<=\\S)#)*+");
	private static final Pattern SECRET = Pattern.compile("\\b(?:pin|private|shared)\\b");

	private YamlComments() {
	}

	/** The comment on a line, with its {@code #}. */
	static Optional<String> on(String line) {
		return Optional.of(CODE.matcher(line).replaceFirst("")).filter(rest -> rest.startsWith("#"));
	}

	/**
	 * By the device of the entry on their line, or of the next one. The file's heading is left out, and so is what may
	 * be a password that was commented out.
	 */
	static Map<List<String>, List<String>> byDevice(String text, List<NetplanEntry> entries) {
		TreeMap<Integer, NetplanEntry> byOffset = new TreeMap<>();
		entries.stream().filter(NetplanEntry::isOfDevice).forEach(entry -> byOffset.putIfAbsent(entry.offset(), entry));
		Map<List<String>, List<String>> found = new LinkedHashMap<>();
		boolean isHeading = true;
		for (NativeLine line : NativeLine.split(text)) {
			isHeading &= line.key().isEmpty();
			Optional<Integer> offset = Optional.ofNullable(byOffset.ceilingKey(line.offset()))
					.or(() -> Optional.ofNullable(byOffset.floorKey(line.offset())));
			if (!isHeading && offset.isPresent()) {
				on(line.source()).map(RawLines::commentText).filter(comment -> !comment.isEmpty()
						&& !Secrets.mayNamePassword(comment) && !SECRET.matcher(comment).find())
						.ifPresent(comment -> found.computeIfAbsent(byOffset.get(offset.get()).device(),
								_ -> new ArrayList<>()).add(comment));
			}
		}
		return found;
	}
}
