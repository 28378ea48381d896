package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;

/** One thing the command line can do. */
abstract class Verb {
	static final int OK = 0;
	/** The design has findings of severity error. */
	static final int FINDINGS = 1;
	/** The command line was wrong, or a file could not be read or written. */
	static final int FAILED = 2;
	/** A change was refused, or has failed. */
	static final int REFUSED = 1;
	/** The cluster differs from the design. */
	static final int CHANGES = 3;
	/** A drill could not make all of its tests, or the work goes on in another run. */
	static final int INCOMPLETE = 4;

	private final String name;
	private final String purpose;

	/** @param purpose one sentence for the list of verbs */
	Verb(String name, String purpose) {
		this.name = name;
		this.purpose = purpose;
	}

	String name() {
		return name;
	}

	String purpose() {
		return purpose;
	}

	/** Its options and its help. */
	abstract Syntax syntax();

	Arguments parse(List<String> words) throws UsageException {
		return Arguments.parse(words, syntax());
	}

	/** Returns the exit code. An exception is printed, and ends the command with {@link #FAILED}. */
	abstract int run(Invocation call) throws UsageException, IOException;
}
