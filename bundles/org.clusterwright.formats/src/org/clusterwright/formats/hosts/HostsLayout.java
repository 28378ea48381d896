package org.clusterwright.formats.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeLine;

/** Gives an /etc/hosts the entries of another, and keeps its comments, order and spacing. */
public final class HostsLayout {
	private HostsLayout() {
	}

	/** New entries go last. The caller checks whether that order will do. */
	public static String edit(String own, String wanted) {
		List<NativeLine> lines = NativeLine.split(own.isEmpty() || own.endsWith("\n") ? own : own + "\n");
		List<List<String>> present = lines.stream().map(HostsLayout::entry).toList();
		List<List<String>> entries = NativeLine.split(wanted).stream().map(HostsLayout::entry).toList();
		List<List<String>> lacking = new ArrayList<>(
				entries.stream().filter(entry -> !entry.isEmpty() && !present.contains(entry)).toList());
		StringBuilder text = new StringBuilder();
		for (NativeLine line : lines) {
			List<String> old = entry(line);
			if (old.isEmpty() || entries.contains(old)) {
				text.append(line.source());
				continue;
			}
			// It has kept its address, or one of its names.
			Optional<List<String>> successor = lacking.stream().filter(entry -> entry.stream().anyMatch(old::contains))
					.findFirst();
			successor.ifPresent(entry -> {
				lacking.remove(entry);
				String written = line.source().split("#", 2)[0].stripTrailing();
				text.append(String.join(written.contains("\t") ? "\t" : " ", entry))
						.append(line.source().substring(written.length()));
			});
		}
		lacking.forEach(entry -> text.append(String.join(" ", entry)).append('\n'));
		return text.toString();
	}

	/** The address and its names; empty for a comment. */
	private static List<String> entry(NativeLine line) {
		String words = line.key().split("#", 2)[0].strip();
		return words.isEmpty() ? List.of() : List.of(words.split("\\s+"));
	}
}
