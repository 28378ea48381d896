package org.clusterwright.core.extension;

import java.io.IOException;
import java.util.Set;

/** A command that talks to the nodes of a design. It also takes {@code --json} and the login options of status. */
public interface Command {
	String name();

	/** What comes after the name, on one line. */
	String synopsis();

	/** One sentence for the list of commands. */
	String purpose();

	/** The help text, in lines. */
	String details();

	Set<String> optionsWithValue();

	Set<String> flags();

	/** Whether {@code ssh://[user@]host[:port]} may stand in place of the design. */
	default boolean takesAddress() {
		return false;
	}

	/** Returns the exit code. An exception is printed, and ends the command with exit code 2. */
	int run(Invocation call) throws IOException;
}
