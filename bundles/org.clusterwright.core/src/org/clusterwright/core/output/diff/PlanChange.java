package org.clusterwright.core.output.diff;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.core.output.diff.LineDiff.Change;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;

/** What became of the files from one plan to the next: the changes of each file that changed, and the files that were not there before. */
public record PlanChange(Map<FileRef, List<Change>> changed, Set<FileRef> added) {
	public static final PlanChange NONE = new PlanChange(Map.of(), Set.of());

	public PlanChange {
		changed = Map.copyOf(changed);
		added = Set.copyOf(added);
	}

	public List<Change> in(FileRef file) {
		return changed.getOrDefault(file, List.of());
	}

	/** A cluster-wide file is one object in all trees and looked at once. */
	private record Seen(NativeFile before, List<Change> changes) {
	}

	public static PlanChange between(Plan before, Plan after) {
		Map<String, List<NativeFile>> old = new HashMap<>();
		before.trees().forEach(tree -> old.put(tree.name(), tree.files()));
		Map<FileRef, List<Change>> changed = new HashMap<>();
		Set<FileRef> added = new HashSet<>();
		Map<NativeFile, Seen> seen = new IdentityHashMap<>();
		for (NodeTree tree : after.trees()) {
			List<NativeFile> earlier = old.getOrDefault(tree.name(), List.of());
			Map<NativePath, NativeFile> byPath = new HashMap<>();
			for (int i = 0; i < tree.files().size(); i++) {
				NativeFile file = tree.files().get(i);
				NativePath path = file.path();
				// Few edits add or remove a file, so most files are where they were.
				boolean inPlace = i < earlier.size() && earlier.get(i).path().equals(path);
				if (!inPlace && byPath.isEmpty()) {
					earlier.forEach(f -> byPath.put(f.path(), f));
				}
				NativeFile was = inPlace ? earlier.get(i) : byPath.get(path);
				if (was == null) {
					added.add(new FileRef(tree.name(), path.text()));
					continue;
				}
				Seen last = seen.get(file);
				if (last == null || last.before() != was) {
					String text = file.content().text();
					last = new Seen(was, was.content().text().equals(text) ? List.of() : LineDiff.of(was.content().text(), text));
					seen.put(file, last);
				}
				if (!last.changes().isEmpty()) {
					changed.put(new FileRef(tree.name(), path.text()), last.changes());
				}
			}
		}
		return changed.isEmpty() && added.isEmpty() ? NONE : new PlanChange(changed, added);
	}
}
