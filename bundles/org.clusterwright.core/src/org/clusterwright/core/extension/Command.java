package org.clusterwright.core.extension;

import java.io.IOException;

/** A command that talks to the nodes of a design. It also takes the login options of status. */
public interface Command {
	String name();

	/** What comes after the name, on one line. */
	String synopsis();

	/** One sentence for the list of commands. */
	String purpose();

	/** The help text, in lines. A row like "  --name VALUE  description" declares an option. */
	String details();

	/** Whether {@code ssh://[user@]host[:port]} may stand in place of the design. */
	default boolean takesAddress() {
		return false;
	}

	/** Returns the exit code. An exception is printed, and ends the command with exit code 2. */
	int run(Invocation call) throws IOException;
}
