package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.fencing.HostLists;
import org.clusterwright.formats.nodenames.MachineNames;

/** The name and the nodes of the cluster, which Pacemaker gets from corosync rather than from a command. */
final class ClusterNodes {
	private static final Pattern COROSYNC_NODE = Pattern.compile("\\bnode\\s*+\\{([^{}]*+)\\}");
	private static final Pattern SETTING = Pattern.compile("(?m)^[ \\t]*+(name|ring0_addr|nodeid):[ \\t]*+(\\S++)");
	private static final Pattern HOST = Pattern.compile("\\w[\\w.-]*+");

	private final TextCib cib;
	/** The IDs of the nodes in a corosync.conf among the sources, by name; null for a node without one. */
	private final Map<String, String> ofCorosync = new LinkedHashMap<>();
	private final Map<String, Integer> numbers = new HashMap<>();
	private final List<Word> mentioned = new ArrayList<>();
	private final Set<String> numbered = new HashSet<>();
	private boolean declared;
	private boolean guessed;

	ClusterNodes(TextCib cib, List<FoundFile> others) {
		this.cib = cib;
		others.stream().flatMap(file -> COROSYNC_NODE.matcher(file.text()).results()).forEach(node -> {
			Map<String, String> values = new HashMap<>();
			SETTING.matcher(node.group(1)).results().forEach(setting -> values.put(setting.group(1), setting.group(2)));
			String name = values.getOrDefault("name", values.getOrDefault("ring0_addr", "0"));
			if (!name.matches("[0-9.]++|.*:.*+")) {
				ofCorosync.putIfAbsent(name, values.get("nodeid"));
			}
		});
	}

	void name(String name, int line) {
		cib.update(cib.section("crm_config"), "cluster_property_set", List.of(new Pair("cluster-name", name, line)),
				IdStyle.PCS);
	}

	/** A node from a list of all the nodes. */
	void declare(Word name) {
		declared = true;
		number(name.text());
		cib.node(name.text(), name.line());
	}

	/** pcs numbers the nodes in the order in which corosync.conf lists them. */
	void number(String name) {
		numbers.putIfAbsent(name, numbers.size() + 1);
	}

	/** A name that is a node's, unless the text has a list of all nodes. */
	void mention(Word name) {
		mentioned.add(name);
	}

	boolean areGuessed() {
		return guessed;
	}

	/** The nodes whose IDs no source gives. */
	Set<String> numbered() {
		return numbered;
	}

	/** Adds the nodes that are only mentioned, and gives each node its ID. */
	void finish() {
		List<Element> nodes = cib.section("nodes").children();
		if (!declared && nodes.stream().noneMatch(node -> node.has("id"))) {
			ofCorosync.keySet().forEach(name -> cib.node(name, Element.NO_LINE));
			if (ofCorosync.isEmpty()) {
				addMentioned();
			}
		}
		nodes.forEach(node -> node.set("id", node.has("id") ? null : ofCorosync.get(node.get("uname"))));
		Set<String> taken = nodes.stream().map(Element::id).collect(Collectors.toCollection(HashSet::new));
		int next = 1;
		for (Element node : nodes.stream().filter(node -> !node.has("id"))
				.sorted(Comparator.comparing(node -> numbers.getOrDefault(node.get("uname"), Integer.MAX_VALUE)))
				.toList()) {
			while (!taken.add(String.valueOf(next))) {
				next++;
			}
			node.set("id", String.valueOf(next));
			numbered.add(node.get("uname"));
		}
		nodes.forEach(node -> cib.name(node, IdStyle.PCS));
	}

	private void addMentioned() {
		Set<String> remote = new HashSet<>();
		// A fence device may list several names of a machine, but a constraint has the one that the cluster uses.
		Map<String, String> usedNames = new HashMap<>();
		cib.section("nodes").children().stream().map(node -> node.get("uname"))
				.forEach(name -> usedNames.put(MachineNames.shortName(name), name));
		for (Element element : cib.root().all()) {
			if (!element.is("nvpair")) {
				names(element).forEach(name -> usedNames.putIfAbsent(MachineNames.shortName(name), name));
			}
			names(element).forEach(name -> mention(new Word(name, element.line())));
			if (element.is("primitive") && element.get("type").equals("remote")) {
				remote.add(element.id());
			} else if (element.get("name").equals("remote-node")) {
				remote.add(element.get("value"));
			}
		}
		mentioned.stream().filter(name -> HOST.matcher(name.text()).matches() && !remote.contains(name.text()))
				.forEach(name -> cib.node(usedNames.computeIfAbsent(MachineNames.shortName(name.text()),
						_ -> name.text()), name.line()));
		List<Element> nodes = cib.section("nodes").children();
		if (!nodes.isEmpty()) {
			guessed = true;
			cib.remarks().note(nodes.getFirst().line(), Kind.MISSING, "the text has no list of the nodes, so the design"
					+ " has those that it mentions; if there are more, import corosync.conf too");
		}
	}

	private static Stream<String> names(Element element) {
		return switch (element.tag()) {
			case "rsc_location" -> Stream.of(element.get("node"));
			case "fencing-level" -> Stream.of(element.get("target"));
			case "expression" -> Stream.of(element.get("value")).filter(_ -> element.get("attribute").equals("#uname"));
			case "nvpair" -> switch (element.get("name")) {
				case "pcmk_host_list", "hostlist", "node_list" -> HostLists.names(element.get("value")).stream();
				case "pcmk_host_map" -> HostLists.plugs(element.get("value")).keySet().stream();
				default -> Stream.empty();
			};
			default -> Stream.empty();
		};
	}
}
