package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.util.Optional;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.status.live.LiveNode;

/** The password with which one logs in to a node, where the user has had it saved. */
public final class NodePassword {
	private NodePassword() {
	}

	/** Never on the UI thread: the desktop's keyring may ask the user first. */
	public static Optional<String> saved(LiveNode node) {
		try {
			return new StoredPasswords(node.cluster().place()).get(new SecretRequest(node.host(), SecretRequest.Kind.PASSWORD, "", false));
		} catch (IOException e) {
			// Its settings are wrong, which every login says.
			return Optional.empty();
		}
	}
}
