package org.clusterwright.model.cib;

/** Whose a value or constraint in the CIB is. {@link CibOwnership} tells. */
public enum ValueOwner {
	/** Only people write it: resources, constraints and Pacemaker's own options. */
	DESIGN,
	/** The design's if it states it, and otherwise the cluster's. Any script can write a node attribute. */
	DESIGN_IF_STATED,
	/** A hold, or the constraint of a move or ban. */
	OPERATOR,
	/** It was imported from a cluster with an unknown agent, and nothing shows that a person wrote it. */
	PRESUMED_CLUSTER,
	/** Pacemaker, an agent or DRBD's handler writes it. */
	CLUSTER;

	/** Whether it is the cluster's even if a design states it. */
	public boolean isClusters() {
		return this == CLUSTER || this == PRESUMED_CLUSTER;
	}
}
