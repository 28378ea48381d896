package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.text.WordList;

/** Finds the files on the nodes that are not the design's. Nodes with the same difference share an item. */
final class FileDrift {
	private final Draft draft;
	private final List<SurveyedNode> nodes;
	private final DriftFindings findings;
	private final Optional<JournalEntry> last;
	private final Map<String, List<FileChange>> changesById = new LinkedHashMap<>();

	FileDrift(Draft draft, List<SurveyedNode> nodes, DriftFindings findings) throws Refusal {
		this.draft = draft;
		this.nodes = nodes;
		this.findings = findings;
		last = draft.state().lastEntry();
	}

	void find() {
		Set<String> names = nodes.stream().map(SurveyedNode::name).collect(Collectors.toSet());
		Map<String, Map<String, List<FileChange>>> byPath = new TreeMap<>();
		// Pacemaker never reads the nodes' copy of the CIB; the live one is compared instead.
		for (FileChange file : draft.files(f -> names.contains(f.node()) && f.kind() != FileKind.CIB)) {
			byPath.computeIfAbsent(file.path(), _ -> new LinkedHashMap<>())
					.computeIfAbsent(file.diff(), _ -> new ArrayList<>()).add(file);
		}
		byPath.forEach((path, versions) -> versions.values().forEach(
				same -> add("file:" + path + (versions.size() > 1 ? "@" + same.getFirst().node() : ""), same)));
	}

	/** The files behind each item. */
	Map<String, List<FileChange>> changesById() {
		return changesById;
	}

	private void add(String id, List<FileChange> same) {
		FileChange first = same.getFirst();
		String where = WordList.of(FileChange.nodes(same));
		String title;
		if (first.isRemoved()) {
			title = first.path() + " has left the design, and is still on " + where;
		} else if (first.before().isEmpty()) {
			title = first.path() + " is missing on " + where;
		} else {
			title = first.path() + " on " + where + " is not the design's"
					+ (matters(first) ? "" : " (the settings are the same)");
		}
		changesById.put(id, same);
		findings.add(new Item(Kind.FILE, id, title, first.diff(), false, cause(first), ""),
				same.stream().filter(FileDrift::matters).map(file -> fact(file.path()) + file.node()).toList());
	}

	/** How the facts about a file begin. */
	static String fact(String path) {
		return "file " + path + " ";
	}

	private static boolean matters(FileChange file) {
		return file.before().isEmpty() || file.isRemoved()
				|| !saysTheSame(file.path(), file.before().get(), file.after().get());
	}

	/** Whether two versions of a file differ only in comments, spacing, or an order that means nothing. */
	static boolean saysTheSame(String path, String one, String other) {
		return FileMeaning.isSame(path, one, other) || FileChange.statements(one).equals(FileChange.statements(other));
	}

	private Cause cause(FileChange file) {
		SurveyedNode node = draft.node(file.node());
		if (file.isRemoved()) {
			return Cause.DESIGN;
		}
		if (draft.previous().isEmpty()) {
			return node.isFromBundle(file.path()) && matters(file) ? Cause.DESIGN : Cause.UNKNOWN;
		}
		Design previous = draft.previous().get();
		if (previous.text(file.node(), file.path()).equals(draft.design().text(file.node(), file.path()))) {
			// An earlier release made another firewall of the same design.
			boolean isAsWritten = node.isFromBundle(file.path())
					|| last.filter(entry -> entry.isComplete() && node.isUnchangedSince(entry, file.path()))
							.isPresent();
			return file.kind() == FileKind.FIREWALL && isAsWritten && file.before().isPresent() ? Cause.DESIGN
					: Cause.CLUSTER;
		}
		Optional<NativeFile> earlier = previous.file(file.node(), file.path());
		if (earlier.isEmpty() || node.isFromBundle(file.path())
				|| file.before().equals(earlier.map(old -> old.content().text()))) {
			return Cause.DESIGN;
		}
		// What an earlier patch has made of the file is not known.
		return earlier.get() instanceof NativeFile.Patch ? Cause.UNKNOWN : Cause.BOTH;
	}
}
