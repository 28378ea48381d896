package org.clusterwright.ui.imports;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.ui.design.EditedDesign;

/** What the pages of the wizard share. For the UI thread. */
final class ImportModel {

	/** The design in the active editor, if any. */
	final Optional<EditedDesign> open;
	Reading reading = Reading.NOTHING;
	/** Whether to import into the open design instead of a new one. */
	boolean merging;
	/** The file that the user looked at last; the pages follow each other. */
	String file = "";

	ImportModel(Optional<EditedDesign> open) {
		this.open = open;
	}

	ImportedDesign design() {
		return reading.design().orElseThrow();
	}

	/** By node, and within a node in the order in which they were read. */
	List<ImportedFile> files() {
		return design().files().stream().sorted(Comparator.comparing(f -> f.file().node().orElse(""))).toList();
	}
}
