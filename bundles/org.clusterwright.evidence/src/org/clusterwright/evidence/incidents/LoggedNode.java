package org.clusterwright.evidence.incidents;

import org.clusterwright.core.state.NodeCondition;

/** Where the logs leave a node. They tell more than a status does. */
enum LoggedNode {
	MEMBER(NodeCondition.MEMBER, "is a member"),
	BOOTED(NodeCondition.JOINING, "has booted, but not joined"),
	STARTED(NodeCondition.JOINING, "has started, but not joined"),
	STOPPED(NodeCondition.STOPPED, "was stopped"),
	AWAY(NodeCondition.STOPPED, "is away"),
	LEFT(NodeCondition.STOPPED, "has left"),
	FENCED(NodeCondition.FENCED, "is fenced"),
	NO_COROSYNC(NodeCondition.LOST, "has no cluster software running"),
	NO_PACEMAKER(NodeCondition.LOST, "has no Pacemaker running"),
	LOST(NodeCondition.LOST, "is lost, with no fencing logged"),
	TO_FENCE(NodeCondition.LOST, "is to be fenced"),
	UNFENCED(NodeCondition.LOST, "could not be fenced"),
	CUT_OFF(NodeCondition.LOST, "is cut off"),
	ONE_SIDE(NodeCondition.LOST, "is on one side"),
	OTHER_SIDE(NodeCondition.LOST, "is on the other");

	final NodeCondition condition;
	final String text;

	LoggedNode(NodeCondition condition, String text) {
		this.condition = condition;
		this.text = text;
	}
}
