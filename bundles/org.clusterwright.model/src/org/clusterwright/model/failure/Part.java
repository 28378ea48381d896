package org.clusterwright.model.failure;

import java.util.Optional;
import org.clusterwright.model.effective.EffectiveNode;
import org.eclipse.emf.ecore.EObject;

/**
 * Something that can fail. {@code name} is unique in a design and needs no shell quoting unless the design's own names do. {@code node} is the node that it belongs to,
 * {@code title} what it is called in a sentence.
 */
public record Part(Kind kind, String name, Optional<EffectiveNode> node, EObject design, String title) {
	/** In the order in which parts are listed. */
	public enum Kind {
		/** The kernel hangs; the BMC still answers. */
		NODE("%s hangs"),
		/** The node and its BMC have no power, whatever its outlets do. */
		POWER("%s loses power"),
		/** Its nodes stop at once, and so do the fence devices and the qnetd host that run on it. */
		HYPERVISOR("%s fails"),
		SWITCH("%s fails"),
		/** Stacked switches share their firmware, and fail together. */
		STACK("%s fails"),
		UPLINK("%s fails"),
		PDU("%s fails"),
		/** Nobody reaches anything on a network. */
		NETWORK("%s fails"),
		/** One node loses one network; its BMC does not. */
		NODE_NETWORK("%s is cut"),
		/** Only corosync's packets from and to a node are lost, on all rings, as with a wrong firewall rule. It still reaches the fence devices. */
		HEARTBEAT("%s is blocked"),
		SUPPLY("%s fails"),
		BMC("%s fails"),
		/** All NICs of a node with the same {@code card}. */
		CARD("%s fails"),
		NIC("%s fails"),
		/** The network cable of a NIC, BMC or PDU. */
		CABLE("%s is pulled"),
		/** A disk as the node sees it; with hardware RAID, the whole volume or its controller. */
		DISK("%s fails"),
		/** One drive behind a RAID controller. */
		RAID_MEMBER("%s fails"),
		/** All of its LUNs go with it. */
		ISCSI_TARGET("%s fails"),
		/** One address of an iSCSI target, and so one path of every node. */
		PORTAL("%s fails"),
		QUORUM_DEVICE("%s fails"),
		/** A machine that runs Pacemaker Remote. {@code title} is its name. */
		REMOTE_NODE("the remote node %s hangs");

		private final String failure;

		Kind(String failure) {
			this.failure = failure;
		}
	}

	/** As a clause: "an-node01 hangs". */
	public String failure() {
		return kind.failure.formatted(title);
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof Part part && name.equals(part.name);
	}

	@Override
	public int hashCode() {
		return name.hashCode();
	}

	@Override
	public String toString() {
		return name;
	}
}
