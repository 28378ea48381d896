package org.clusterwright.core.imports;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.imports.FoundFile;

/**
 * What became of one file. {@code lines} are those that say something, in order: blank lines, comments and closing brackets have no entry.
 * {@code translation} is the text in {@code format}, if the file itself is the text of pcs or crmsh.
 */
public record ImportedFile(FoundFile file, String format, List<ImportedLine> lines, Optional<String> translation) {
	public ImportedFile {
		lines = List.copyOf(lines);
	}

	/** The file as its format read it. */
	public FoundFile inFormat() {
		return translation.map(text -> new FoundFile(file.name(), file.path(), file.node(), text, file.alone(), file.root(), file.problem())).orElse(file);
	}

	public long count(ImportedLine.Outcome outcome) {
		return lines.stream().filter(l -> l.outcome() == outcome).count();
	}
}
