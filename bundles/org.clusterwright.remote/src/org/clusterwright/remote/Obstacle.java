package org.clusterwright.remote;

import java.io.IOException;

/** What keeps us from a host. Only silence may mean that the host is dead. */
public enum Obstacle {
	SILENT("it does not answer"),
	/** Something is there and answers, but not with SSH, or not any more. */
	CLOSED("the SSH connection was refused or closed"),
	HOST_KEY("its host key was not accepted"),
	LOGIN("login failed"),
	ALGORITHMS("it offers only legacy algorithms"),
	SETTINGS("the SSH settings do not work"),
	NAME("its host name cannot be resolved"),
	NETWORK("this machine has no network connection to it"),
	JUMP_HOST("the jump host cannot be used");

	private final String says;

	Obstacle(String says) {
		this.says = says;
	}

	/** In a few words, to stand behind "not connected:". */
	public String says() {
		return says;
	}

	/** Whether the host was asked and did not let us in at all, as it is when it is down; else its state is simply not known. */
	public boolean isUnreached() {
		return this == SILENT || this == CLOSED;
	}

	/** What has made a connection fail. */
	public static Obstacle of(IOException failure) {
		return switch (failure) {
			case LoginException e -> e.obstacle();
			case UnreachedException e -> e.obstacle();
			default -> CLOSED;
		};
	}

	/**
	 * Whether the host's SSH server had answered before an attempt to connect failed. A refused or closed connection
	 * may be the answer of a tunnel, and so says nothing of the host.
	 */
	public static boolean showsLife(IOException failure) {
		return switch (failure) {
			case LoginException e -> e.obstacle() == HOST_KEY || e.obstacle() == LOGIN || e.obstacle() == ALGORITHMS;
			case UnreachedException e -> e.hasShownKey();
			default -> failure.getCause() instanceof IOException cause && showsLife(cause);
		};
	}
}
