package org.clusterwright.apply.nodes;

import java.io.IOException;

/** A node has given no sign of life. After any other failure of a shell, something has answered. */
public final class NoAnswer extends IOException {
	private static final long serialVersionUID = 1L;

	public NoAnswer(String message) {
		super(message);
	}
}
