package org.clusterwright.status.console;

import java.io.IOException;

/** The nodes have answered, and there is nothing to open. The message says what to do. */
public final class ConsoleRefusal extends IOException {
	private static final long serialVersionUID = 1L;

	ConsoleRefusal(String message) {
		super(message);
	}
}
