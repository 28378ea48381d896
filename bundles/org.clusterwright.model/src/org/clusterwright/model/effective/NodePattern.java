package org.clusterwright.model.effective;

/** Names of things that exist once per node. */
public final class NodePattern {
	private NodePattern() {
	}

	/** The pattern that applies when the design has none. */
	public static String usual(String name) {
		return name + "_{short}";
	}

	/** Fills in {short}, {node} and {id} of the node, and {name}. */
	public static String expand(String pattern, String name, EffectiveNode node) {
		return pattern.replace("{short}", node.shortName().value()).replace("{node}", node.name().value()).replace("{id}", String.valueOf(node.id().value()))
				.replace("{name}", name);
	}
}
