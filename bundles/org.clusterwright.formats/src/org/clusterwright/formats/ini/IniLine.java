package org.clusterwright.formats.ini;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.imports.NativeFact;

/** A line of a file with sections and {@code key=value} lines. {@code key} is empty for headers, comments and malformed lines. */
public record IniLine(NativeLine line, String section, String key, String value) {
	/** {@code section.key}. */
	public String name() {
		return section + "." + key;
	}

	/** A fact that points at the value. */
	public NativeFact fact(String about, String meaning) {
		return new NativeFact(about, meaning, line.offset() + line.length() - value.length(), value.length());
	}
}
