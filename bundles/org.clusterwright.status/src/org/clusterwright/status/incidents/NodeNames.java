package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.text.VisibleText;

/** One name for each node. Logs call it by its host name, its name in the cluster or corosync's ID, or not at all. */
final class NodeNames {
	/** For a log that never says whose it is. */
	static final String UNNAMED = "this node";
	private static final String BY_ID = "node ID ";
	private static final long SAME_LOSS_MILLIS = 20_000;

	private final Map<String, String> spellings = new HashMap<>();
	private final Map<String, String> aliases = new HashMap<>();
	private final Map<String, String> ids = new HashMap<>();

	/** @param lines in the order of time */
	NodeNames(List<Logged> lines, Map<String, HostLog> hosts) {
		Set<String> nodes = lines.stream().filter(line -> !line.word("node").isEmpty()
				&& !line.node().equals(line.host())).map(line -> of(line.node())).collect(Collectors.toSet());
		Map<String, Set<String>> operated = lines.stream()
				.filter(line -> line.is("service-started", "service-stopped", "service-failed", "operation-failed"))
				.collect(Collectors.groupingBy(Logged::host, Collectors.mapping(line -> line.node().equals(line.host())
						? line.host() : of(line.node()), Collectors.toSet())));
		Set<String> named = hosts.keySet().stream().filter(host -> hosts.get(host).isNamed()).map(this::of)
				.collect(Collectors.toSet());
		for (String written : new TreeSet<>(hosts.keySet())) {
			String host = VisibleText.of(written);
			String name = of(host);
			// A node logs the results of its own operations. Its cluster name often has a suffix, such as "-hb".
			Set<String> own = operated.getOrDefault(host, nodes.stream()
					.filter(node -> node.matches(Pattern.quote(name) + "[-_]\\D+")).collect(Collectors.toSet()));
			String only = own.size() == 1 ? own.iterator().next() : host;
			if (nodes.contains(name)) {
				continue;
			} else if (!only.equals(host) && !(named.contains(name) && named.contains(only))) {
				aliases.put(host, only);
			} else if (!named.contains(name)) {
				aliases.put(host, hosts.size() == 1 ? UNNAMED : "the node of " + host);
			}
		}
		learnIds(lines);
	}

	private void learnIds(List<Logged> lines) {
		Map<String, Set<String>> possible = new TreeMap<>();
		Set<String> joined = new HashSet<>();
		for (Logged line : lines) {
			if (line.is("members")) {
				possible.computeIfAbsent(of(line.host()), _ -> new HashSet<>(line.ids())).retainAll(line.ids());
				joined.addAll(line.ids().equals(List.of("1")) ? List.of() : List.of(of(line.host())));
			} else if (line.is("corosync-started") && !joined.contains(of(line.host()))) {
				// In the sample cluster that Debian's package starts, every machine has the ID 1.
				possible.remove(of(line.host()));
			}
		}
		Map<String, List<String>> members = new HashMap<>();
		List<String> left = List.of();
		Logged leaving = null;
		for (Logged line : lines) {
			List<String> gone = line.is("left-silently", "members-left") ? line.ids() : List.of();
			if (line.is("members")) {
				gone = new ArrayList<>(members.getOrDefault(line.host(), List.of()));
				gone.removeAll(line.ids());
				members.put(line.host(), line.ids());
			}
			if (!gone.isEmpty()) {
				left = gone;
				leaving = line;
				possible.getOrDefault(of(line.host()), new HashSet<>()).removeAll(gone);
			} else if (line.is("node-lost", "fencing", "fencing-decided") && leaving != null && left.size() == 1
					&& line.host().equals(leaving.host()) && line.time() - leaving.time() <= SAME_LOSS_MILLIS) {
				ids.putIfAbsent(left.getFirst(), of(line.node()));
			}
		}
		// A node is in each of its own memberships.
		possible.forEach((host, own) -> own.stream().filter(_ -> own.size() == 1).forEach(id -> ids.put(id, host)));
	}

	/** Without its domain. Names that differ only in case are one. */
	String of(String written) {
		if (aliases.containsKey(written)) {
			return aliases.get(written);
		}
		String name = written.substring(written.lastIndexOf('/') + 1).replace("\"", "");
		int dot = name.indexOf('.');
		String brief = dot <= 0 || name.matches("[0-9.]+") ? name : name.substring(0, dot);
		return spellings.computeIfAbsent(brief.toLowerCase(Locale.ROOT), _ -> brief);
	}

	String ofId(String id) {
		return ids.getOrDefault(id, BY_ID + id);
	}

	static boolean isOnlyId(String name) {
		return name.startsWith(BY_ID);
	}
}
