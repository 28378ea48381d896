package org.clusterwright.apply.step;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.config.NodeCopies;

/**
 * The settings of corosync.conf, with keys as cmap has them, except that a node goes by its ID instead of its
 * position: {@code nodelist.node.ID.name}. Nodes that the file gives no ID are numbered -1, -2 and so on.
 */
public record CmapSettings(SortedMap<String, String> values) {
	public static final String PATH = "/etc/corosync/corosync.conf";
	private static final Pattern NODE_KEY = Pattern.compile("nodelist\\.node\\.(-?\\d+)\\.(.*)");

	/** What a design gives a node. One that it lacks gets those of the first. */
	public static CmapSettings of(Design design, String node) {
		return parse(design.text(design.nodeNames().contains(node) ? node : design.nodeNames().getFirst(), PATH));
	}

	/** Those on which the nodes of a cluster must agree. */
	public CmapSettings shared() {
		SortedMap<String, String> shared = new TreeMap<>(values);
		shared.keySet().removeIf(NodeCopies::isLocal);
		return new CmapSettings(shared);
	}

	public static CmapSettings parse(String text) {
		SortedMap<String, String> values = new TreeMap<>();
		Deque<String> path = new ArrayDeque<>();
		Map<String, String> own = new HashMap<>();
		int nodes = 0;
		for (String line : FileChange.statements(text)) {
			String section = String.join(".", path);
			boolean isNumbered = section.matches("nodelist\\.node|totem\\.interface|logging\\.logger_subsys");
			if (line.endsWith("{")) {
				path.addLast(line.substring(0, line.length() - 1).strip());
			} else if (line.equals("}")) {
				String position = section.equals("nodelist.node") ? "-" + ++nodes : "0";
				String number = Stream.of("nodeid", "linknumber", "ringnumber", "subsys").map(own::get)
						.filter(Objects::nonNull).findFirst().orElse(position);
				own.forEach((key, value) -> values.put(section + "." + number + "." + key, value));
				own.clear();
				path.pollLast();
			} else if (line.contains(":")) {
				String key = line.substring(0, line.indexOf(':')).strip();
				(isNumbered ? own : values).put(isNumbered ? key : section + "." + key,
						line.substring(line.indexOf(':') + 1).strip());
			}
		}
		return new CmapSettings(values);
	}

	/**
	 * What corosync runs with on a node: the file that it was given, corrected by what the daemon says.
	 *
	 * @param wanted its keys are looked up too
	 */
	public static CmapSettings running(SurveyedNode node, CmapSettings wanted) {
		SortedMap<String, String> values = parse(node.activeFile(PATH).orElse("")).values;
		Map<String, String> cmap = node.cmap();
		if (cmap.isEmpty()) {
			return new CmapSettings(values);
		}
		Set<String> keys = new TreeSet<>(List.of("quorum.two_node", "quorum.device.model"));
		keys.addAll(values.keySet());
		keys.addAll(wanted.values.keySet());
		// corosync adds keys of its own to cmap, so only known settings count beyond those of the files.
		cmap.keySet().stream().filter(key -> key.matches("totem\\.\\w+") && cmap.containsKey("runtime.config." + key))
				.forEach(keys::add);
		keys.stream().filter(CmapSettings::isShownByCmap)
				.forEach(key -> values.compute(key, (k, _) -> cmap.get(k)));
		// Corosync 3 adds the IDs that it has made from the addresses.
		boolean hasIds = values.keySet().stream().noneMatch(key -> key.startsWith("nodelist.node.-"));
		values.keySet().removeIf(NODE_KEY.asMatchPredicate());
		cmap.forEach((key, value) -> {
			Matcher match = NODE_KEY.matcher(key);
			if (match.matches() && (hasIds || !match.group(2).equals("nodeid"))) {
				String position = "-" + (Long.parseLong(match.group(1)) + 1);
				String id = cmap.getOrDefault("nodelist.node." + match.group(1) + ".nodeid", position);
				values.put("nodelist.node." + (hasIds ? id : position) + "." + match.group(2), value);
			}
		});
		node.quorum("Flags").ifPresent(flags -> Map
				.of("quorum.wait_for_all", "WaitForAll", "quorum.last_man_standing", "LastManStanding")
				.forEach((key, flag) -> values.computeIfPresent(key, (_, _) -> flags.contains(flag) ? "1" : "0")));
		return new CmapSettings(values);
	}

	/** After a reload, cmap also has the new values of settings that corosync reads only when it starts. */
	public static boolean isShownByCmap(String key) {
		return key.matches("(totem|logging|quorum|quorum\\.device(\\.\\w+)?)\\.\\w+") && !isIgnoredByReload(key);
	}

	public static boolean isIgnoredByReload(String key) {
		return key.matches("totem\\.link_mode|quorum\\.(wait_for_all|last_man_standing.*|auto_tie_breaker.*"
				+ "|allow_downscale|expected_votes_tracking)");
	}

	/** Whether a key of {@link #nodes} is an ID that the file states. */
	public static boolean isNodeId(String id) {
		return !id.startsWith("-");
	}

	/** Empty if it is not set. */
	public String get(String key) {
		return values.getOrDefault(key, "");
	}

	public Set<String> keysThatDiffer(CmapSettings other) {
		Set<String> keys = new TreeSet<>(values.keySet());
		keys.addAll(other.values.keySet());
		keys.removeIf(key -> get(key).equals(other.get(key)));
		return keys;
	}

	/** The nodes' names by their IDs. */
	public Map<String, String> nodes() {
		Map<String, String> nodes = new TreeMap<>();
		values.keySet().stream().map(NODE_KEY::matcher).filter(Matcher::matches).map(match -> match.group(1))
				.forEach(id -> nodes.put(id, values.getOrDefault("nodelist.node." + id + ".name", address(id))));
		return nodes;
	}

	public String address(String nodeId) {
		return get("nodelist.node." + nodeId + ".ring0_addr");
	}

	/** The numbers of the links. */
	public Set<String> links() {
		return values.keySet().stream().filter(key -> key.matches("nodelist\\..*\\.ring\\d_addr"))
				.map(key -> key.replaceAll(".*ring|_addr", "")).collect(Collectors.toSet());
	}

	public boolean hasQuorumDevice() {
		return !get("quorum.device.model").isEmpty();
	}
}
