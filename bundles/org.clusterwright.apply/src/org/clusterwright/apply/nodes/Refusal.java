package org.clusterwright.apply.nodes;

import java.io.IOException;

/** The cluster was reached, and the work was refused or has failed there. The message says what to do. */
public class Refusal extends IOException {
	private static final long serialVersionUID = 1L;

	public Refusal(String message) {
		super(message);
	}
}
