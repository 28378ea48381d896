package org.clusterwright.apply.nodes;

import java.io.IOException;

import org.clusterwright.remote.SshHost;

/** sudo has requiretty set. A command in a terminal ends with its connection, so no change is made that way. */
public final class TerminalRequired extends IOException {
	private static final long serialVersionUID = 1L;

	TerminalRequired(SshHost host) {
		super("sudo on " + host.name() + " requires a terminal. With visudo there, add \"Defaults:" + host.user()
				+ " !requiretty\" as the last line");
	}
}
