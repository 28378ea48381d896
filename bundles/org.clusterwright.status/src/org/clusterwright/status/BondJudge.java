package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Bond;
import org.clusterwright.status.PlannedCluster.Link;
import org.clusterwright.status.PlannedCluster.Node;

/** Judges bonds: whether all links are there, and whether the nodes use the same switch. */
final class BondJudge {
	private final ClusterStatus status;
	private final Judgements found;
	private final Set<String> down = new HashSet<>();

	BondJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		switches();
		for (Node node : status.design().nodes()) {
			Optional<NodeState> state = status.node(node.name()).filter(n -> n.answers() && n.facts().knows(Probe.KERNEL));
			// A practice cluster has plain interfaces in place of bonds.
			if (state.isPresent() && !(status.isPractice() && state.get().facts().bonds().isEmpty())) {
				node.bonds().forEach(b -> judge(node.name(), b, state.get().facts().bonds().stream().filter(s -> s.name().equals(b.name())).findFirst()));
			}
		}
		status.design().nodes().stream().flatMap(n -> n.bonds().stream()).map(Bond::name).distinct().forEach(this::crossed);
	}

	/** Where all that hangs on a switch has no link, the switch is down and not each cable. */
	private void switches() {
		Map<String, List<Boolean>> links = new LinkedHashMap<>();
		for (Node node : status.design().nodes()) {
			List<BondState.Link> there = status.node(node.name()).filter(NodeState::answers).stream().flatMap(n -> n.facts().bonds().stream()).flatMap(b -> b.links().stream()).toList();
			for (Link link : node.bonds().stream().flatMap(b -> b.links().stream()).toList()) {
				link.via().ifPresent(v -> there.stream().filter(l -> l.name().equals(device(node.name(), link))).forEach(l -> links.computeIfAbsent(v, s -> new ArrayList<>()).add(l.up() || l.waiting())));
			}
		}
		links.forEach((name, up) -> {
			if (up.size() > 1 && !up.contains(true)) {
				down.add(name);
				found.add(Concern.SWITCH_DOWN, Thing.SWITCH, name, Optional.empty(), "switch", name, "count", String.valueOf(up.size()));
			}
		});
	}

	private void judge(String node, Bond planned, Optional<BondState> state) {
		if (state.isEmpty()) {
			bond(Concern.BOND_MISSING, planned, node);
			return;
		}
		BondState bond = state.get();
		if (!bond.up() || !bond.links().isEmpty() && bond.links().stream().noneMatch(BondState.Link::up)) {
			bond(Concern.BOND_DOWN, planned, node);
			return;
		}
		for (Link link : planned.links()) {
			Optional<BondState.Link> there = bond.links().stream().filter(l -> l.name().equals(device(node, link))).findFirst();
			if (there.filter(BondState.Link::waiting).isPresent()) {
				found.add(Concern.LINK_WAITING, Thing.LINK, link.name(), Optional.of(node), "link", device(node, link),
						"bond", planned.name());
			} else if (there.isEmpty() || !there.get().up() && link.via().filter(down::contains).isEmpty()) {
				found.add(there.isEmpty() ? Concern.LINK_MISSING : Concern.LINK_DOWN, Thing.LINK, link.name(), Optional.of(node), "link", device(node, link), "bond", planned.name(), "via", link.via().map(v -> " on " + v).orElse(""));
			}
		}
		planned.primary().filter(p -> bond.active().filter(a -> !a.equals(p)).isPresent() && bond.links().stream().anyMatch(l -> l.name().equals(p) && l.up()))
				.ifPresent(p -> bond(Concern.WRONG_LINK, planned, node, "link", bond.active().orElseThrow(), "planned", p));
	}

	/** What the node calls a NIC of the design; that differs where NICs are renamed, or matched by MAC address alone. */
	private String device(String node, Link link) {
		List<BondState.Link> there = status.node(node).stream().flatMap(n -> n.facts().bonds().stream()).flatMap(b -> b.links().stream()).toList();
		return there.stream().filter(l -> link.mac().filter(m -> m.text().equalsIgnoreCase(l.mac())).isPresent()).findFirst().map(BondState.Link::name).orElse(link.name());
	}

	private void bond(Concern concern, Bond bond, String node, String... words) {
		String[] all = Arrays.copyOf(words, words.length + 2);
		all[words.length] = "bond";
		all[words.length + 1] = bond.name();
		found.add(concern, Thing.BOND, bond.name(), Optional.of(node), all);
	}

	/** The switch that carries a bond now; absent where that is not known. */
	private Optional<String> via(Node node, Bond bond) {
		return status.node(node.name()).filter(NodeState::answers).flatMap(n -> n.facts().bonds().stream().filter(b -> b.name().equals(bond.name())).findFirst()).flatMap(BondState::active)
				.flatMap(a -> bond.links().stream().filter(l -> device(node.name(), l).equals(a)).findFirst()).flatMap(Link::via);
	}

	private void crossed(String name) {
		Map<String, String> switches = new LinkedHashMap<>();
		Map<String, Bond> bonds = new LinkedHashMap<>();
		for (Node node : status.design().nodes()) {
			node.bonds().stream().filter(b -> b.name().equals(name) && b.activeBackup()).findFirst().ifPresent(b -> via(node, b).ifPresent(v -> {
				switches.put(node.name(), v);
				bonds.put(node.name(), b);
			}));
		}
		if (switches.values().stream().distinct().count() < 2) {
			return;
		}
		// Whoever is not on its first link went there when that failed.
		for (Map.Entry<String, String> at : switches.entrySet()) {
			Bond bond = bonds.get(at.getKey());
			Link first = bond.links().get(0);
			boolean up = status.node(at.getKey()).orElseThrow().facts().bonds().stream().filter(b -> b.name().equals(name)).flatMap(b -> b.links().stream()).anyMatch(l -> l.name().equals(device(at.getKey(), first)) && l.up());
			if (first.via().filter(v -> !v.equals(at.getValue())).isPresent()) {
				String where = switches.entrySet().stream().map(s -> s.getKey() + " uses " + s.getValue()).collect(Collectors.joining(", "));
				if (up) {
					found.add(Concern.CROSSED, Thing.BOND, name, Optional.of(at.getKey()), "bond", name, "where", where, "planned", device(at.getKey(), first));
				}
				return;
			}
		}
	}
}
