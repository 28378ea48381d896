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

	/** The one of two alternatives that applies here. */
	<T> T choose(T el9, T debian12) {
		return switch (this) {
			case EL9 -> el9;
			case DEBIAN12 -> debian12;
		};
	}
}
