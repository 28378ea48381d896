package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterwright.core.editing.start.MacTable;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.imports.machines.MachineNetwork.Attachment;
import org.clusterwright.core.imports.machines.MachineNetwork.Port;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;

/**
 * Gives the networks their NICs. A network that is configured keeps its own. Idle NICs go first to the networks that
 * have none, and then into bonds; how they are cabled cannot be known, so that is said to be an assumption.
 */
final class NicProposal {
	private static final String BOND = "bond";

	/** A row of the wizard's table of NICs; {@code link} counts from 1. */
	private record Row(String network, int link) {
		String id() {
			return "nic." + network + link;
		}
	}

	private final List<Machine> nodes;
	private final MachineProposal proposal;
	private final Map<String, List<Attachment>> found;
	private final boolean virtual;

	NicProposal(List<Machine> nodes, MachineProposal proposal, Map<String, List<Attachment>> found, boolean virtual) {
		this.nodes = nodes;
		this.proposal = proposal;
		this.found = found;
		this.virtual = virtual;
	}

	/** How many idle NICs every node has, without those that are known to have no link. */
	private int spare() {
		return nodes.stream().mapToInt(node -> (int) node.network().idlePorts().stream()
				.filter(port -> !port.unplugged()).count()).min().orElseThrow();
	}

	/** As many as the template wants and the NICs allow, and at least those that are configured or asked for. */
	int networkCount(List<String> names) {
		int least = IntStream.range(0, names.size()).filter(i -> found.containsKey(names.get(i))
				|| proposal.given("net." + names.get(i) + ".subnet").isPresent()).max().orElse(0) + 1;
		String wanted = proposal.value("networks");
		int spare = spare() - (proposal.value("management").equals("mgmt") && !found.containsKey("mgmt") ? 1 : 0);
		int own = found.values().stream().mapToInt(all -> all.getFirst().ports().size()).sum();
		// Four NICs make two bonds rather than three networks that each hang on one cable.
		int most = !virtual && own + spare == 4 ? 2 : found.size() + spare;
		return Math.max(least, Math.min(wanted.matches("[1-3]") ? Integer.parseInt(wanted) : 1, most));
	}

	void assign(List<String> networks) {
		if (!virtual) {
			connect(networks);
		}
		List<Row> rows = proposal.draft().questions().stream().map(Question::id)
				.filter(id -> id.matches("nic\\.[a-z]+[12]\\.name")).map(id -> id.split("\\.")[1])
				.map(row -> new Row(row.substring(0, row.length() - 1), row.endsWith("1") ? 1 : 2)).toList();
		List<Map<Row, Port>> chosen = new ArrayList<>();
		nodes.forEach(node -> chosen.add(choose(node, rows, chosen.isEmpty() ? Map.of() : chosen.getFirst())));
		Map<String, List<String>> assumed = new LinkedHashMap<>();
		for (Row row : rows) {
			List<Port> ports = chosen.stream().map(own -> own.get(row)).toList();
			String name = answer(row, ports);
			if (proposal.given(row.id() + ".name").isEmpty() && nodes.stream().anyMatch(node -> Optional
					.ofNullable(ports.get(nodes.indexOf(node))).filter(node.network().idlePorts()::contains)
					.isPresent())) {
				assumed.computeIfAbsent(row.network(), _ -> new ArrayList<>()).add(name);
			}
		}
		if (!assumed.isEmpty()) {
			proposal.note(Severity.WARNING, rows.getFirst().id() + ".name",
					"Assumed from the order of the NICs without an address: "
					+ String.join("; ", assumed.entrySet().stream().map(network -> WordList
							.of(network.getValue()) + " on " + network.getKey()).toList()) + ". Check the cabling");
		}
		nodes.forEach(node -> unused(node, chosen.get(nodes.indexOf(node))));
		speed(networks, chosen);
	}

	/** Decides between a bond, a single NIC and the NICs of an earlier network. */
	private void connect(List<String> networks) {
		Map<String, String> ways = new HashMap<>();
		int spare = spare();
		for (String name : networks) {
			Optional<String> way = proposal.given("net." + name + ".on").or(() -> existingWay(name, networks));
			way.ifPresent(known -> ways.put(name, known));
			spare -= Math.max(0, way.map(known -> known.equals(BOND) ? 2 : known.equals("nic") ? 1 : 0).orElse(1)
					- fewestPorts(name));
		}
		for (String name : networks) {
			if (!ways.containsKey(name)) {
				ways.put(name, !name.equals("mgmt") && spare-- > 0 ? BOND : "nic");
			}
			proposal.answer("net." + name + ".on", ways.get(name));
		}
	}

	private int fewestPorts(String network) {
		return found.getOrDefault(network, List.of()).stream().mapToInt(own -> own.ports().size()).min().orElse(0);
	}

	private Optional<String> existingWay(String name, List<String> networks) {
		List<Attachment> all = found.getOrDefault(name, List.of());
		return networks.stream().takeWhile(other -> !other.equals(name)).filter(other -> !all.isEmpty()
				&& found.containsKey(other) && found.get(other).getFirst().ports().equals(all.getFirst().ports()))
				.findFirst().or(() -> Optional.of(BOND)
						.filter(_ -> all.stream().anyMatch(own -> own.ports().size() > 1)));
	}

	/** What the user has named comes first, then what is configured, then the first node's names, then the order. */
	private Map<Row, Port> choose(Machine node, List<Row> rows, Map<Row, Port> onFirstNode) {
		int index = nodes.indexOf(node);
		Map<Row, Port> chosen = new HashMap<>();
		for (Row row : rows) {
			proposal.given(row.id() + "." + (index + 1) + ".mac").flatMap(typed -> node.network().ports().stream()
					.filter(port -> MacTable.addresses(typed).contains(port.mac())).findFirst())
					.or(() -> proposal.given(row.id() + ".name").flatMap(node.network()::port))
					.ifPresent(port -> chosen.put(row, port));
		}
		rows.stream().filter(row -> found.containsKey(row.network()))
				.forEach(row -> fill(chosen, row, found.get(row.network()).get(index).ports()));
		List<Port> idle = node.network().idlePorts().stream().sorted(Comparator.comparing(Port::unplugged)).toList();
		rows.stream().filter(onFirstNode::containsKey).forEach(row -> fill(chosen, row, idle.stream()
				.filter(port -> port.name().equals(onFirstNode.get(row).name())
						&& (!port.unplugged() || onFirstNode.get(row).unplugged())).toList()));
		rows.forEach(row -> fill(chosen, row, idle));
		return chosen;
	}

	private static void fill(Map<Row, Port> chosen, Row row, List<Port> candidates) {
		candidates.stream().filter(port -> !chosen.containsValue(port)).findFirst()
				.ifPresent(port -> chosen.putIfAbsent(row, port));
	}

	/**
	 * Returns what a note calls the row's NICs. Where their names differ, any of them could belong to another NIC on
	 * the other node, so the row gets a new one.
	 *
	 * @param ports null for a node that has none left
	 */
	private String answer(Row row, List<Port> ports) {
		List<String> names = ports.stream().filter(Objects::nonNull).map(Port::name).distinct().toList();
		String name = names.size() == 1 ? names.getFirst() : row.network() + row.link();
		proposal.answer(row.id() + ".name", name);
		for (int i = 0; i < nodes.size(); i++) {
			String id = row.id() + "." + (i + 1) + ".mac";
			if (ports.get(i) != null) {
				proposal.answer(id, ports.get(i).mac());
			} else if (proposal.given(id).isEmpty()) {
				proposal.note(Severity.ERROR, id, nodes.get(i).host() + " has no NIC left for the " + row.network()
						+ " network. Choose fewer networks, or single NICs or VLANs instead of bonds");
			}
		}
		if (names.size() > 1 && !ports.contains(null) && proposal.given(row.id() + ".name").isEmpty()) {
			proposal.note(Severity.INFO, row.id() + ".name", "The NICs' names differ: " + MachineAnswers.each(nodes,
					"has", node -> ports.get(nodes.indexOf(node)).name()) + ". The design calls them " + name
					+ " and finds them by MAC address");
		}
		return names.isEmpty() ? name : String.join("/", names);
	}

	private void unused(Machine node, Map<Row, Port> chosen) {
		List<String> idle = node.network().idlePorts().stream().filter(port -> !chosen.containsValue(port))
				.map(port -> port.name() + (port.unplugged() ? " (no link)" : "")).toList();
		if (!idle.isEmpty()) {
			proposal.note(Severity.INFO, "networks", "Not used on " + node.host() + ": " + WordList.of(idle));
		}
		List<String> unplugged = node.network().ports().stream()
				.filter(port -> port.unplugged() && chosen.containsValue(port)).map(Port::name).toList();
		if (!unplugged.isEmpty()) {
			proposal.note(Severity.WARNING, "networks", node.host() + " has no link on " + WordList.of(unplugged)
					+ "; check the cabling");
		}
		found.forEach((network, all) -> {
			List<String> dropped = all.get(nodes.indexOf(node)).ports().stream()
					.filter(port -> !chosen.containsValue(port)).map(Port::name).toList();
			if (!dropped.isEmpty() && chosen.containsKey(new Row(network, 1))) {
				proposal.note(Severity.WARNING, "net." + network + ".on", node.host() + " also has "
						+ WordList.of(dropped)
						+ " on the " + network + " network, which the design leaves out");
			}
		});
	}

	/** DRBD is on the last network that is not for management. */
	private void speed(List<String> networks, List<Map<Row, Port>> chosen) {
		String last = networks.stream().filter(name -> !name.equals("mgmt")).toList().getLast();
		String way = proposal.value("net." + last + ".on");
		Row row = new Row(networks.contains(way) ? way : last, 1);
		List<String> speeds = chosen.stream().map(own -> own.containsKey(row) ? own.get(row).speed() : "").distinct()
				.toList();
		if (speeds.size() == 1 && proposal.offers("speed", speeds.getFirst())) {
			proposal.answer("speed", speeds.getFirst());
		}
	}
}
