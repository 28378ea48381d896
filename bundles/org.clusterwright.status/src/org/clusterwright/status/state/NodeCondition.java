package org.clusterwright.status.state;

import org.clusterwright.status.readers.CrmMon;

/** What some evidence shows of a node. */
public enum NodeCondition {
	MEMBER, JOINING,
	/** It is out of the cluster, and nothing waits for it. A status cannot tell whether it was fenced. */
	STOPPED,
	/** It is missed or has failed, and is not fenced. */
	LOST, FENCED;

	public static NodeCondition of(CrmMon.Node node) {
		return node.isUnclean() ? LOST : node.isJoining() ? JOINING : node.isOnline() ? MEMBER : STOPPED;
	}
}
