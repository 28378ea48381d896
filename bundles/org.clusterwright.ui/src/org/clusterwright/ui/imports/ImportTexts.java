package org.clusterwright.ui.imports;

import java.text.MessageFormat;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.imports.FoundFile;

/** Wording that several pages share. */
final class ImportTexts {

	private ImportTexts() {
	}

	/** For patterns that choose between singular and plural. */
	static String format(String pattern, Object... values) {
		return MessageFormat.format(pattern, values);
	}

	static String of(Outcome outcome) {
		return Character.toUpperCase(outcome.label().charAt(0)) + outcome.label().substring(1);
	}

	static String name(FoundFile file) {
		return file.fileName() + file.node().map(node -> " (" + node + ")").orElse("");
	}
}
