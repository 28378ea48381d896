package org.clusterwright.apply.state;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What a design cannot make again of a cluster. It holds none of the services' data.
 *
 * @param taken    the time, in UTC
 * @param design   the text of the design that the cluster had
 * @param cib      as the cluster had it, with its passwords
 * @param accounts the system's groups and users that own the services' data, each as a line of restore.sh
 * @param files    the keys and the user's own files, by node
 * @param settings the servers' configuration, by node
 * @param history  the journal's files, by their paths in apply's directory
 */
public record Backup(String cluster, String taken, String design, Map<String, String> secrets, String cib,
		List<String> accounts, SortedMap<String, NodeFiles> files, SortedMap<String, NodeFiles> settings,
		SortedMap<String, String> history) {

	/**
	 * @param paths   the files and directories that were saved
	 * @param archive as the node's tar has written it
	 */
	public record NodeFiles(List<String> paths, byte[] archive) {
	}

	/** A node that did not answer gets the files of the first that did. */
	public NodeFiles filesOf(String node) {
		return files.getOrDefault(node, files.firstEntry().getValue());
	}

	public NodeFiles settingsOf(String node) {
		return settings.getOrDefault(node, settings.firstEntry().getValue());
	}

	/** All files and directories that it has of any node. */
	public List<String> paths() {
		return Stream.concat(files.values().stream(), settings.values().stream()).flatMap(own -> own.paths().stream())
				.distinct().sorted().toList();
	}

	/** Whether every one of these nodes gets the path. */
	public boolean has(String path, List<String> nodes) {
		return nodes.stream().allMatch(node -> filesOf(node).paths().contains(path));
	}

	@Override
	public String toString() {
		return "the backup of " + cluster + " from " + taken;
	}
}
