package org.clusterwright.formats.imports;

import java.util.Objects;

/**
 * One thing that a native file says, and where it says it. The key is readable and does not depend on layout, order or file name, so that the facts of two files can be compared.
 * The key of a password ends in its native name, which keeps the value out of reports.
 */
public record NativeFact(String key, String value, int offset, int length) {
	public NativeFact {
		Objects.requireNonNull(key);
		Objects.requireNonNull(value);
	}
}
