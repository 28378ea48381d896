package org.clusterwright.core.editing.nativeedit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.NativeEdit.OtherFile;
import org.clusterwright.core.output.plan.Plan;

/** The files in which two plans differ, by node and path. */
final class ChangedFiles {
	private ChangedFiles() {
	}

	static List<OtherFile> between(Plan before, Plan after) {
		Map<List<String>, List<Object>> was = files(before);
		Map<List<String>, List<Object>> now = files(after);
		return Stream.concat(was.keySet().stream(), now.keySet().stream())
				.filter(key -> !Objects.equals(was.get(key), now.get(key))).distinct()
				.map(key -> new OtherFile(key.getFirst(), key.getLast(), !was.containsKey(key) ? OtherFile.Change.NEW
						: now.containsKey(key) ? OtherFile.Change.CHANGED : OtherFile.Change.GONE))
				.sorted(Comparator.comparing(OtherFile::node).thenComparing(OtherFile::path)).toList();
	}

	private static Map<List<String>, List<Object>> files(Plan plan) {
		Map<List<String>, List<Object>> files = new HashMap<>();
		plan.trees().forEach(tree -> tree.files().forEach(file -> files.put(List.of(tree.name(), file.path().text()),
				List.of(file.content().text(), file.mode()))));
		return files;
	}
}
