package org.clusterwright.model.effective;

import org.clusterwright.model.design.Node;

/** A node with what follows for it. {@code hostName} is the clusternode's name. */
public record EffectiveNode(Node design, Effective<Long> id, Effective<Long> votes, Effective<String> name, Effective<String> shortName, Effective<String> hostName) {
	/** What {@code uname -n} prints on the node, unless it has a {@link #systemName}. Pacemaker calls it this. */
	public Effective<String> uname() {
		return Settings.text(design, "uname").orElse(hostName);
	}

	/** What {@code uname -n} prints on the node. */
	public Effective<String> systemName() {
		return Settings.text(design, "system-name").orElseGet(this::uname);
	}

	/** Tells two nodes apart by their statements first; comparing origins is slow, and lists of nodes do it often. */
	@Override
	public boolean equals(Object other) {
		return this == other || other instanceof EffectiveNode node && design == node.design && id.equals(node.id)
				&& votes.equals(node.votes) && name.equals(node.name) && shortName.equals(node.shortName)
				&& hostName.equals(node.hostName);
	}

	@Override
	public int hashCode() {
		return name.value().hashCode();
	}
}
