package org.clusterwright.status.logs;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the node to which lines without a host belong. */
final class LogOwners {
	/** Files that crm report and hb_report put into each node's folder. */
	private static final Pattern IN_NODE_FOLDER = Pattern.compile("/(?:RUNNING|STOPPED|DC|sysstats\\.txt)$");
	private static final Pattern HOSTNAME = Pattern.compile("(?:/etc|/sos_commands/\\w+|/proc/sys/kernel)?/hostname$");
	private static final Pattern SOSREPORT = Pattern.compile("/sosreport-([^/]+?)(?:-[0-9]{6,})?-20[0-9]{2}-?[0-9]{2}");

	private final Map<String, String> nodeByFolder = new HashMap<>();
	private final Map<String, Set<String>> hostsByFolder = new HashMap<>();
	private final Map<String, String> hostByShortName = new HashMap<>();

	void addFile(String name, byte[] head) {
		Matcher hostname = HOSTNAME.matcher(name);
		if (hostname.find()) {
			String host = UntidyLog.decode(head).strip();
			if (host.matches("(?!localhost)\\w[\\w.-]*")) {
				nodeByFolder.put(name.substring(0, hostname.start()), host);
			}
		} else if (IN_NODE_FOLDER.matcher(name).find() && !baseName(parent(name)).startsWith(".")) {
			nodeByFolder.putIfAbsent(parent(name), baseName(parent(name)));
		}
	}

	void addLog(String name, List<String> hosts) {
		hosts.forEach(host -> hostByShortName.putIfAbsent(LogStories.shortName(host), host));
		// A machine logs as localhost until it has its name.
		hosts.stream().map(LogStories::shortName).filter(host -> hosts.size() == 1 || !host.equals("localhost"))
				.forEach(host -> hostsByFolder.computeIfAbsent(parent(name), _ -> new HashSet<>())
						.add(hostByShortName.get(host)));
	}

	/** The node whose folder has the log, else the one host of the nearest logs, else the log's name. */
	String of(String name) {
		Set<String> nearest = Set.of();
		for (String folder = parent(name);; folder = parent(folder)) {
			nearest = nearest.isEmpty() ? hostsByFolder.getOrDefault(folder, Set.of()) : nearest;
			Matcher sos = SOSREPORT.matcher("/" + baseName(folder));
			String node = nodeByFolder.getOrDefault(folder, nearest.size() == 1 ? null
					: sos.lookingAt() ? sos.group(1) : hostByShortName.get(LogStories.shortName(baseName(folder))));
			if (node != null) {
				return hostByShortName.getOrDefault(LogStories.shortName(node), node);
			}
			if (folder.isEmpty()) {
				return nearest.size() == 1 ? nearest.iterator().next() : name;
			}
		}
	}

	static String baseName(String name) {
		return name.substring(name.lastIndexOf('/') + 1);
	}

	private static String parent(String name) {
		return name.substring(0, Math.max(name.lastIndexOf('/'), 0));
	}
}
