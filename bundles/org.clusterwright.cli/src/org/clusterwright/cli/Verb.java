package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;

/** One thing the command line can do. */
interface Verb {
	int OK = 0;
	/** The design has findings of severity error. */
	int FINDINGS = 1;
	/** The command line was wrong, or a file could not be read or written. */
	int FAILED = 2;
	/** A change was refused, or has failed. */
	int REFUSED = 1;
	/** The cluster differs from the design. */
	int CHANGES = 3;
	/** A drill could not make all of its tests. */
	int INCOMPLETE = 4;

	String name();

	/** One sentence for the list of verbs. */
	String purpose();

	/** Its options and its help. */
	Syntax syntax();

	default Arguments parse(List<String> words) throws UsageException {
		return Arguments.parse(words, syntax());
	}

	/** Returns the exit code. An exception is printed, and ends the command with {@link #FAILED}. */
	int run(Invocation call) throws UsageException, IOException;
}
