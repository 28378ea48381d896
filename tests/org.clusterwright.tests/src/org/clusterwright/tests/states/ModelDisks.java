package org.clusterwright.tests.states;

import java.util.HashSet;
import java.util.Set;

/** The truth about the data of a guest, a LUN or a database, which is on a device or at a path that a change names. */
final class ModelDisks {

	static final String DEFINITIONS = "/var/lib/libvirt/";
	private static final String RECORD = Machine.STATE + "/disk-copies";

	/** The user has agreed that the service goes on without its data. */
	boolean mayBeLeft;
	private final ModelCluster cluster;
	/** The places that have the current data, and those that have any. */
	private final Set<String> current = new HashSet<>();
	private final Set<String> used = new HashSet<>();
	private String inUse = "";

	ModelDisks(ModelCluster cluster) {
		this.cluster = cluster;
	}

	/** Where the service had its data when it last started. */
	String inUse() {
		return inUse;
	}

	/** Where it would look for them on that node. Empty in the other layouts. */
	private String placeOn(Machine node) {
		String definition = node.files.getOrDefault(DEFINITIONS + "cluster/definitions/app.xml", "");
		return Texts.first("<source (?:dev|file)='([^']*)", definition)
				+ Texts.first("name=\"(?:path|pgdata)\" value=\"([^\"]*)", node.configuration);
	}

	private static boolean isPrimary(Machine node, String device) {
		return !device.startsWith("/dev/") || node.isPromoted(device.endsWith("0") ? "drbd-files" : "drbd-more");
	}

	/** The service writes at once, so every other copy goes stale. */
	void started(Machine node) {
		String place = placeOn(node);
		cluster.checker.require(current.isEmpty() || current.contains(place) || mayBeLeft,
				"the service starts on blank or other data");
		cluster.checker.require(isPrimary(node, place), "the service starts on a disk that is not primary");
		current.clear();
		current.add(place);
		used.add(place);
		inUse = place;
	}

	/** A guest that runs does not notice that its definition has changed, but its next start does. */
	void atRest() {
		for (Machine node : cluster.nodes) {
			if (node.runsPacemaker && !cluster.checker.hosts(ModelCluster.APP).isEmpty()) {
				cluster.checker.require(placeOn(node).equals(inUse), "a failover would start it on other data");
			}
		}
	}

	/** Does what copy-disk.sh does, and returns whether it succeeds. CopyDiskTest runs the script itself. */
	boolean run(Machine node, String mode, String target, String source, boolean mayOverwrite) {
		boolean isStopped = !node.running.containsKey(ModelCluster.APP);
		if (mode.equals("use")) {
			boolean isVerified = record(node, target).matches("(verified|in-use) " + source);
			return isVerified && isStopped && current.contains(target) && keep(node, target, "in-use " + source);
		} else if (mode.equals("begin")) {
			return keep(node, target, "begun " + source);
		}
		boolean isFree = !used.contains(target) || mayOverwrite && goesBack(node, target, source);
		if (!isFree || !isPrimary(node, source) || !isPrimary(node, target) || mode.equals("copy") && !isStopped) {
			return false;
		}
		if (mode.equals("copy")) {
			cluster.checker.destroys(used.remove(target));
			if (current.contains(source)) {
				current.add(target);
			}
			keep(node, target, "verified " + source);
		}
		return true;
	}

	private static boolean goesBack(Machine node, String target, String source) {
		return record(node, source).equals("in-use " + target);
	}

	static String record(Machine node, String target) {
		return node.files.getOrDefault(RECORD + target, "");
	}

	static boolean keep(Machine node, String target, String record) {
		node.files.put(RECORD + target, record);
		return true;
	}

	static String look(Machine node, String target, String source) {
		return (goesBack(node, target, source) ? "goes-back\n" : "") + "record " + record(node, target) + "\nend";
	}
}
