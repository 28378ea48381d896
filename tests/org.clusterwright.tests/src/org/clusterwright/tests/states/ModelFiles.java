package org.clusterwright.tests.states;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The truth about where the service's files are. A mount point is named like its resource, and lies in /srv. */
final class ModelFiles {

	static final String RECORD = Machine.STATE + "/copies/";
	private static final String BELOW = "below";

	private final ModelCluster cluster;
	/** For a mount point, the devices that have its current files. */
	private final Map<String, Set<String>> current = new HashMap<>();
	private final Map<String, String> lastMounted = new HashMap<>();

	ModelFiles(ModelCluster cluster) {
		this.cluster = cluster;
	}

	/** The service writes at once, so every other copy goes stale. */
	void started(String id, Machine node) {
		for (String point : List.of("wal", "log")) {
			if (id.equals(point)) {
				lastMounted.put(point, Texts.first("(?s)<primitive [^>]*id=\"" + id + "\".*?(/dev/\\w+)",
						node.configuration));
			} else if (id.equals(ModelCluster.APP)) {
				String device = node.running.containsKey(point) ? lastMounted.get(point) : BELOW;
				Set<String> good = current.put(point, new HashSet<>(Set.of(device)));
				cluster.checker.require(good == null || good.contains(device), "the service starts without its files");
			}
		}
	}

	/**
	 * Does what copy-files.sh does, and returns whether it succeeds.
	 *
	 * @param device null for the directory below the mount
	 */
	boolean run(Machine node, String mode, String point, String device) {
		String target = Objects.requireNonNullElse(device, BELOW);
		String state = mode.equals("begin") ? "begun" : mode.equals("use") ? "in-use" : "verified";
		if (mode.equals("use") && !node.files.getOrDefault(RECORD + point, "").equals("verified " + target)) {
			return false;
		}
		if (state.equals("verified")) {
			if (target.equals("/dev/drbd2") && !node.isPromoted("drbd-spare")) {
				return false;
			}
			boolean isSeen = mode.equals("move") ? node.isPromoted("drbd-more") : node.running.containsKey("outer");
			if (cluster.checker.hosts(ModelCluster.APP).isEmpty() && isSeen) {
				current.get(point).add(target);
			}
		}
		node.files.put(RECORD + point, state + " " + target);
		return true;
	}

	static String look(Machine node, String point) {
		return (node.running.containsKey("outer") ? "below 1 1 100 900 100" : "below 0 0 0 900 0") + "\nrecord "
				+ node.files.getOrDefault(RECORD + point, "none");
	}
}
