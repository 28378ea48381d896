package org.clusterwright.model.agents;

import java.util.List;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;

/**
 * A path that must exist before a resource starts.
 *
 * @param lacking the nodes on which the user must provide it
 */
public record NeededPath(HostedResource resource, Effective<String> path, Use use, Provider provider,
		List<EffectiveNode> lacking) {
	public enum Use {
		PROGRAM, CONFIGURATION, DIRECTORY,
		/** Such as a certificate or a list of passwords, which no package brings. */
		FILE
	}

	public enum Provider {
		/** A file of the design, or one that the build makes. */
		DESIGN, MOUNT,
		/** Judged by its place alone. Only a node can tell for sure. */
		PACKAGE, USER
	}
}
