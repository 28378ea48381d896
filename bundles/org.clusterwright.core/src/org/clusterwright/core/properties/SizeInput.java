package org.clusterwright.core.properties;

import org.clusterwright.model.values.Size;

/** Sizes as they are typed into a form. */
final class SizeInput {

	private SizeInput() {
	}

	/** Also with a space before the unit, which is how the forms show sizes. */
	static Size parse(String text) {
		return Size.parse(text.replaceFirst("(?<=[0-9])\\h+(?=[A-Za-z])", ""));
	}
}
