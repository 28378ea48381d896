package org.clusterwright.remote;

import java.io.IOException;

/** There is no connection to a host now; trying again may help. */
final class UnreachedException extends IOException {
	private static final long serialVersionUID = 1;

	private final Obstacle obstacle;
	private boolean hasShownKey;

	UnreachedException(String message, Obstacle obstacle, Throwable cause) {
		super(message, cause);
		this.obstacle = obstacle;
	}

	Obstacle obstacle() {
		return obstacle;
	}

	/** Notes that the host has identified itself, and that only the login has hung or broken off. */
	void markKeyShown() {
		hasShownKey = true;
	}

	boolean hasShownKey() {
		return hasShownKey;
	}
}
