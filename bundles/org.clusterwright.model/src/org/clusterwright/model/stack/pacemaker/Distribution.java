package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.catalog.StackName;

/** The operating systems that the Pacemaker stack runs on. */
public enum Distribution {
	EL9(StackName.EL9, "EL9"), DEBIAN12(StackName.DEBIAN12, "Debian 12");

	private final StackName stack;
	private final String title;

	Distribution(StackName stack, String title) {
		this.stack = stack;
		this.title = title;
	}

	public StackName stack() {
		return stack;
	}

	/** Its name in a sentence. */
	public String title() {
		return title;
	}
}
