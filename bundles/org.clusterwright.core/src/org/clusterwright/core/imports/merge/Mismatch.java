package org.clusterwright.core.imports.merge;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.effective.Secrets;

/**
 * One setting on which a source file and the design disagree. Passwords are masked.
 *
 * @param design what the design generates; empty if it does not generate the setting
 * @param found  what the file says; empty if it does not have the setting
 */
public record Mismatch(FoundFile file, String key, Optional<String> design, Optional<String> found) {

	public Mismatch {
		String name = key.substring(key.lastIndexOf(' ') + 1);
		UnaryOperator<String> mask = value -> Secrets.isPassword(name, value) ? "***" : NativePasswords.masked(value);
		key = NativePasswords.masked(key);
		design = design.map(mask);
		found = found.map(mask);
	}
}
