package org.clusterwright.formats.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.design.Block;

/** Collects the lines of one file that the language has no statement for. They go to the cluster if all sources agree, and otherwise to each node. */
public final class RawLines {
	private final DesignDraft draft;
	private final NativePath path;
	private final Map<FoundFile, StringBuilder> texts = new LinkedHashMap<>();

	public RawLines(DesignDraft draft, NativePath path, List<FoundFile> files) {
		this.draft = draft;
		this.path = path;
		files.forEach(f -> texts.put(f, new StringBuilder()));
	}

	public void add(FoundFile file, String line) {
		texts.get(file).append(line.stripTrailing()).append('\n');
	}

	/** Adds a line together with the comment lines directly above it. */
	public void addCommented(FoundFile file, List<NativeLine> lines, int index) {
		lines.subList(index - commentsAbove(lines, index).size(), index + 1).forEach(l -> add(file, l.source()));
	}

	/** The text of the comment lines directly above a line. */
	public static List<String> commentsAbove(List<NativeLine> lines, int index) {
		int first = index;
		while (first > 0 && lines.get(first - 1).source().stripLeading().startsWith("#")) {
			first--;
		}
		return lines.subList(first, index).stream().map(l -> commentText(l.source())).toList();
	}

	public static String commentText(String comment) {
		return comment.strip().replaceFirst("^#+\\s*", "");
	}

	public void keep() {
		Map<Optional<String>, String> byNode = new LinkedHashMap<>();
		texts.forEach((file, text) -> byNode.merge(file.node(), text.toString(), String::concat));
		if (byNode.values().stream().distinct().count() == 1) {
			keep(draft.design(), byNode.values().iterator().next());
		} else {
			keepAtNodes();
		}
	}

	/** For lines that only make sense on the node they come from. */
	public void keepAtNodes() {
		texts.entrySet().stream().filter(e -> !e.getValue().isEmpty()).forEach(e -> keep(draft.nodeOf(e.getKey()), e.getValue().toString()));
	}

	private void keep(Block owner, String text) {
		if (!text.isEmpty()) {
			draft.raw(owner, path.text(), Optional.empty(), "\n" + text);
		}
	}
}
