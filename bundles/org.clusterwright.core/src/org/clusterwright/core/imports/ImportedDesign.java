package org.clusterwright.core.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.model.findings.Finding;

/**
 * A design made from existing files.
 *
 * @param secrets  the values of its secrets, which its text does not contain
 * @param notes    what the user should look at: raw text, conflicts, and where the generated files would differ from the sources
 * @param files    what became of each line
 * @param findings those of the design
 * @param resources what became of the CIB's resources
 * @param stack    how the stack was chosen
 */
public record ImportedDesign(String text, Map<String, String> secrets, List<ImportNote> notes, List<ImportedFile> files, List<Finding> findings,
		ResourceCount resources, Optional<StackChoice> stack) {
	public ImportedDesign {
		Objects.requireNonNull(text);
		secrets = new LinkedHashMap<>(secrets);
		notes = List.copyOf(notes);
		files = List.copyOf(files);
		findings = List.copyOf(findings);
	}

	/** One message for each part of the cluster that the sources lack, with how to get it. */
	public List<String> missingParts() {
		return MissingParts.messages(findings);
	}

	/** The secrets that can be saved: sosreport replaces some with asterisks. */
	public Map<String, String> passwords() {
		Map<String, String> known = new LinkedHashMap<>(secrets);
		known.values().removeIf(value -> DesignDraft.isMasked(value) || hasLineBreak(value));
		return known;
	}

	/** A secrets file has one line for each value. */
	static boolean hasLineBreak(String password) {
		return password.contains("\n") || password.contains("\r");
	}
}
