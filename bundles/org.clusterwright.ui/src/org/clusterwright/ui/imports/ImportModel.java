package org.clusterwright.ui.imports;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.design.DesignFolder;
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

	Path suggestedFile() {
		return DesignFolder.freeFile(NativePath.isSegment(reading.cluster()) ? reading.cluster() : "imported");
	}

	boolean hasNewDesign() {
		return !merging && reading.design().isPresent();
	}

	/** Whether there is a new design without errors that has all that the files say, so that it needs no review. */
	boolean isClean() {
		return !merging && reading.design().filter(design -> design.findings().stream().noneMatch(Finding::isError)
				&& design.notes().stream().noneMatch(ImportModel::needsAttention)).isPresent();
	}

	static boolean needsAttention(ImportNote note) {
		return Set.of(ImportNote.Kind.LEFT_OUT, ImportNote.Kind.CONTRADICTED, ImportNote.Kind.TRUNCATED)
				.contains(note.kind());
	}

	/** By node, and within a node in the order in which they were read. */
	List<ImportedFile> files() {
		return design().files().stream().sorted(Comparator.comparing(f -> f.file().node().orElse(""))).toList();
	}
}
