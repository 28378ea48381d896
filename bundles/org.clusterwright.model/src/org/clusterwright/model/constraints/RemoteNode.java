package org.clusterwright.model.constraints;

import java.util.Optional;

/**
 * A node that runs Pacemaker Remote. It is online while a cluster node runs its connection.
 *
 * @param container the virtual machine of a guest node, or the container of a bundle's node
 */
public record RemoteNode(CibResource connection, Optional<CibResource> container) {
	public String name() {
		return connection.id();
	}

	public boolean isOfBundle() {
		return connection.top().isBundle();
	}
}
