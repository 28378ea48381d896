package org.clusterwright.model.text;

import java.util.Locale;

/** An enum whose constants users and scripts see. To rename a constant breaks those scripts. */
public interface Identified {
	String name();

	/** The name as in JSON and on the command line, such as {@code split-brain}. */
	default String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}
}
