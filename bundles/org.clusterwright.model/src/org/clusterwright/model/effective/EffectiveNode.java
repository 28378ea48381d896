package org.clusterwright.model.effective;

import org.clusterwright.model.design.Node;

/** A node with what follows for it. {@code hostName} is the clusternode's name. */
public record EffectiveNode(Node design, Effective<Long> id, Effective<Long> votes, Effective<String> name, Effective<String> shortName, Effective<String> hostName) {
	/** What {@code uname -n} prints on the node. */
	public Effective<String> uname() {
		return Settings.text(design, "uname").orElse(hostName);
	}
}
