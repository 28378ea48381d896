package org.clusterwright.practice;

import java.util.List;
import java.util.Map;

/** What {@code room.py} builds, as it is written to {@code plan.json}. Every name and address in it has been checked; only the texts of files are arbitrary. */
record RoomPlan(List<Node> nodes, List<Bmc> bmcs, List<Pdu> pdus, List<Host> hosts, List<Key> keys,
		List<Machine> machines, long watchdogSeconds) {
	record Node(String name, String hostName, int diskMiB, List<Port> ports, List<Supply> supplies, List<File> files) {
	}

	/** {@code id} names the switch's end, {@code device} the other. {@code routes} are arguments of {@code ip route add}. */
	record Port(String id, String device, String mac, long mtu, List<String> addresses, List<String> routes,
			String network) {
	}

	/** {@code pdu} and {@code outlet} are empty where the design does not give them. */
	record Supply(String name, String pdu, String outlet) {
	}

	record File(String path, int mode, String text) {
	}

	/**
	 * A virtual machine as a fence device knows it. {@code address} is as the agent gets it, and empty for SBD;
	 * {@code hypervisor} is the part that it cannot be switched without, or empty.
	 */
	record Machine(String device, String address, String plug, String node, String hypervisor) {
	}

	/** A file with the same random bytes on every node. */
	record Key(String path, int bytes) {
	}

	/** The room fills in the placeholders of secrets. */
	record Login(String user, String password) {
	}

	record Bmc(String name, String node, String address, Port port, int listen, List<Login> logins) {
	}

	record Pdu(String name, String address, Port port, int listen, List<Login> logins, List<String> outlets) {
	}

	record Host(String name, Port port, boolean qnetd, int listen) {
	}

	/**
	 * What follows from the failed parts.
	 *
	 * @param failed   a sentence for each, by its name
	 * @param segments by port; ports on the same segment reach each other, and a port that is missing has no link
	 * @param blocked  ports that corosync's packets do not pass
	 */
	record Faults(Map<String, String> failed, Map<String, String> segments, List<String> blocked, List<String> deadSupplies) {
	}
}
