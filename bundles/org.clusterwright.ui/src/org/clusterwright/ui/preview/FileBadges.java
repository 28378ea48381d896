package org.clusterwright.ui.preview;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.output.compare.ExportState;
import org.clusterwright.core.output.compare.NodeDifferences;
import org.clusterwright.core.output.compare.WrittenTree.States;
import org.clusterwright.core.output.diff.PlanChange;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.trace.GeneratedLines;

/** What the tree says of files beside their names. */
record FileBadges(Optional<States> export, NodeDifferences nodes, PlanChange edit, GeneratedLines made, Set<FileRef> drafts) {
	static final FileBadges NONE = new FileBadges(Optional.empty(), NodeDifferences.NONE, PlanChange.NONE, GeneratedLines.NOTHING, Set.of());

	Optional<ExportState> state(FileRef file) {
		return export.flatMap(e -> e.of(file));
	}

	boolean isEdited(FileRef file) {
		return edit.added().contains(file) || !edit.in(file).isEmpty();
	}

	/** Whether the file was typed in, or one of a node, and that is not in the design yet. */
	boolean isDrafted(GeneratedEntry entry) {
		return switch (entry) {
			case GeneratedEntry.Node node -> drafts.stream().anyMatch(d -> d.node().equals(node.node()));
			case GeneratedEntry.File file -> drafts.contains(file.ref());
		};
	}

	FileBadges withDrafts(Collection<FileRef> next) {
		return new FileBadges(export, nodes, edit, made, Set.copyOf(next));
	}

	FileBadges withMade(GeneratedLines next) {
		return new FileBadges(export, nodes, edit, next, drafts);
	}

	FileBadges withEdit(PlanChange next) {
		return new FileBadges(export, nodes, next, made, drafts);
	}

	FileBadges withDisk(Optional<States> nextExport, NodeDifferences nextNodes) {
		return new FileBadges(nextExport, nextNodes, edit, made, drafts);
	}
}
