package org.clusterwright.apply.step;

import org.clusterwright.model.text.Identified;

/** What a step is about. Programs go by this, and never by a step's title. */
public enum StepKind implements Identified {
	/** Changes nothing. */
	CHECK,
	PACKAGES,
	/** Settings of the operating system, keys and logins. */
	SYSTEM,
	FILES,
	FIREWALL,
	/** Sets up its nodes, or starts the cluster on them for the first time. */
	ADD_NODE,
	REMOVE_NODE,
	/** Takes its node out of the cluster for a while, or brings it back. */
	RESTART_NODE,
	/** Reboots a node that is out of the cluster. */
	REBOOT,
	/** Fences its node, or tells the cluster that it is off. */
	FENCE,
	RESTART_CLUSTER,
	COROSYNC,
	/** Changes the CIB or cluster.conf. */
	RESOURCES,
	/** Sets up, moves or removes copies of its DRBD resources, which are disconnected meanwhile. */
	DRBD_COPIES,
	/** Other work on disks, DRBD, volumes and file systems. */
	STORAGE,
	/** An operator's action, such as a move. */
	ACTION;

}
