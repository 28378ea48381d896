package org.clusterwright.formats.ifupdown;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.imports.RawLines;

/** A stanza of an interfaces file. {@code lines} has the comments above it, its head and its options; a continued line counts as one. */
public record Stanza(List<NativeLine> lines) {
	public Stanza {
		lines = List.copyOf(lines);
	}

	/** The lines without comments and blanks, the head first. */
	List<NativeLine> content() {
		return lines.stream().filter(l -> !l.key().isEmpty()).toList();
	}

	/** The words of the first line. */
	List<String> head() {
		return List.of(content().stream().findFirst().map(NativeLine::key).orElse("").split("\\s+"));
	}

	/** Whether it configures a device for IPv4 or IPv6, without inheriting from another. */
	boolean isInterface() {
		List<String> head = head();
		return head.size() == 4 && head.getFirst().equals("iface") && head.get(2).matches("inet6?");
	}

	/** The devices that it brings up. */
	List<String> started() {
		List<String> head = head();
		return head.getFirst().matches("auto|allow-(?:auto|hotplug|bond\\w*)") ? head.subList(1, head.size()) : List.of();
	}

	List<String> comments() {
		return lines.stream().filter(l -> l.key().isEmpty()).map(l -> RawLines.commentText(l.source())).filter(c -> !c.isEmpty()).toList();
	}

	String source() {
		return lines.stream().map(NativeLine::source).collect(Collectors.joining());
	}
}
