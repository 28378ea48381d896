package org.clusterwright.core.imports;

import java.util.List;
import org.clusterwright.formats.imports.FoundFile;

/** What became of one file. {@code lines} are those that say something, in order: blank lines, comments and closing brackets have no entry. */
public record ImportedFile(FoundFile file, String format, List<ImportedLine> lines) {
	public ImportedFile {
		lines = List.copyOf(lines);
	}

	public long count(ImportedLine.Outcome outcome) {
		return lines.stream().filter(l -> l.outcome() == outcome).count();
	}
}
