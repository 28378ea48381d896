package org.clusterwright.core.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.findings.Place;

/** What was done to the lines of a pasted file: one note for each kind of change. */
final class PasteReport {
	private final Map<String, SortedSet<Integer>> changes;
	private final int first;

	PasteReport() {
		this(new LinkedHashMap<>(), 0);
	}

	private PasteReport(Map<String, SortedSet<Integer>> changes, int first) {
		this.changes = changes;
		this.first = first;
	}

	/** This report, for a part of the file that starts at a line. */
	PasteReport from(int line) {
		return new PasteReport(changes, line);
	}

	/** @param line counted from 0 */
	void add(int line, String what) {
		changes.computeIfAbsent(what, _ -> new TreeSet<>()).add(first + line + 1);
	}

	List<ImportNote> notes(String file) {
		return changes.entrySet().stream().map(change -> {
			SortedSet<Integer> lines = change.getValue();
			String more = lines.size() == 1 ? "" : " (" + lines.size() + " lines, up to line " + lines.last() + ")";
			return new ImportNote(file, new Place(0, 0, lines.first(), 1), ImportNote.Kind.CLEANED,
					change.getKey() + more);
		}).toList();
	}
}
