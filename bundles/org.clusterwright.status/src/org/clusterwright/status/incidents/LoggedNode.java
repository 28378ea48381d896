package org.clusterwright.status.incidents;

import org.clusterwright.status.state.NodeCondition;

/** What a line states of a node. The logs tell more than a status does. */
enum LoggedNode {
	MEMBER(NodeCondition.MEMBER),
	JOINING(NodeCondition.JOINING),
	/** Somebody has stopped the cluster there. */
	STOPPED(NodeCondition.STOPPED),
	/** It is out of the cluster, and nothing waits for it. */
	LEFT(NodeCondition.STOPPED),
	FENCED(NodeCondition.FENCED),
	NO_COROSYNC(NodeCondition.LOST),
	NO_PACEMAKER(NodeCondition.LOST),
	LOST(NodeCondition.LOST),
	/** Its fencing is under way, or has failed. */
	TO_FENCE(NodeCondition.LOST);

	final NodeCondition condition;

	LoggedNode(NodeCondition condition) {
		this.condition = condition;
	}
}
