package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.imports.machines.MachineNetwork.Attachment;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** Decides which of the template's networks the machines' subnets are. {@link NicProposal} gives them their NICs. */
final class NetworkProposal {
	static final String LAN = "lan";
	private static final List<String> NAMES = List.of(LAN, "cluster", "storage");

	private final List<Machine> nodes;
	private final MachineProposal proposal;
	/** By the network's name, what each node has on it. */
	private final Map<String, List<Attachment>> found = new LinkedHashMap<>();
	private final boolean virtual;

	NetworkProposal(List<Machine> nodes, MachineProposal proposal) {
		this.nodes = nodes;
		this.proposal = proposal;
		virtual = proposal.value("machines").equals("virtual");
	}

	void propose() {
		List<List<Attachment>> common = new ArrayList<>(nodes.getFirst().network().attachments().stream()
				.flatMap(first -> onAll(first).stream()).toList());
		List<String> all = Stream.concat(NAMES.stream(), Stream.of("mgmt")).toList();
		all.forEach(name -> proposal.given(subnet(name)).ifPresent(wanted -> claim(name, common,
				subnet -> subnet.getFirst().subnet().toString().equals(wanted))));
		all.stream().limit(NAMES.size()).filter(name -> proposal.given(subnet(name)).isEmpty())
				.forEach(name -> claim(name, common, _ -> true));
		if (!found.containsKey(LAN) && !renumberLan()) {
			return;
		}
		NicProposal nics = new NicProposal(nodes, proposal, found, virtual);
		proposal.answer("networks", nics.networkCount(NAMES));
		List<String> names = all.stream().filter(name -> proposal.draft().question(subnet(name)).isPresent()).toList();
		found.keySet().retainAll(names);
		names.forEach(name -> {
			if (found.containsKey(name)) {
				configured(name, found.get(name));
			} else {
				unconfigured(name);
			}
		});
		proposal.answer("dns", String.join(", ", nodes.getFirst().nameServers()));
		nics.assign(names);
		bondModes();
		leftOut();
	}

	private static String subnet(String network) {
		return "net." + network + ".subnet";
	}

	/** Behind the NAT of a hypervisor, all machines have the same address; that is no network between them. */
	private Optional<List<Attachment>> onAll(Attachment first) {
		return Optional.of(nodes.stream().flatMap(node -> node.network().attachments().stream()
				.filter(own -> own.subnet().equals(first.subnet()) && own.vlan().equals(first.vlan())).limit(1))
				.toList())
				.filter(all -> all.getFirst() == first
						&& all.stream().map(Attachment::address).distinct().count() == nodes.size());
	}

	/** Two networks can share NICs only as VLANs. */
	private void claim(String name, List<List<Attachment>> common, Predicate<List<Attachment>> fits) {
		common.stream().filter(fits).findFirst().ifPresent(subnet -> {
			found.put(name, subnet);
			common.removeIf(other -> other.getFirst().ports().equals(subnet.getFirst().ports())
					&& other.getFirst().vlan().equals(subnet.getFirst().vlan()));
		});
	}

	/** With a subnet of the user's own, the LAN stays on the NICs that have the default route. */
	private boolean renumberLan() {
		if (proposal.given(subnet(LAN)).isEmpty()) {
			proposal.note(Severity.ERROR, subnet(LAN), "The machines have no IPv4 subnet in common: "
					+ MachineAnswers.each(nodes, "has", node -> node.network().attachments().isEmpty() ? "no address"
							: WordList.of(node.network().attachments().stream().map(NetworkProposal::describe)
									.toList()))
					+ ". Give them addresses in one subnet, or enter the LAN's subnet");
			return false;
		}
		List<Attachment> main = nodes.stream().flatMap(node -> node.network().attachments().stream().limit(1)).toList();
		if (main.size() == nodes.size()) {
			found.values().removeIf(other -> other.getFirst() == main.getFirst());
			found.put(LAN, main);
		}
		proposal.note(Severity.WARNING, subnet(LAN), "The machines are not on this subnet; building the cluster "
				+ "changes their addresses");
		return true;
	}

	private static String describe(Attachment own) {
		return own.address() + "/" + own.subnet().prefix() + " on " + own.device();
	}

	private void configured(String name, List<Attachment> all) {
		String id = "net." + name;
		Attachment first = all.getFirst();
		proposal.answer(id + ".vlan", first.vlan());
		proposal.answer(id + ".mtu", first.mtu().equals("1500") ? "" : first.mtu());
		proposal.answer(id + ".by", "design");
		if (all.stream().anyMatch(own -> !own.mtu().equals(first.mtu())) && proposal.given(id + ".mtu").isEmpty()) {
			proposal.note(Severity.WARNING, id + ".mtu", "The MTUs differ; the design takes " + first.mtu() + ": "
					+ MachineAnswers.each(nodes, "has", node -> all.get(nodes.indexOf(node)).mtu()));
		}
		if (proposal.given(subnet(name)).filter(wanted -> !wanted.equals(first.subnet().toString())).isPresent()) {
			return;
		}
		proposal.answer(subnet(name), first.subnet());
		Address highest = all.stream().map(Attachment::address).max(Address::compareTo).orElseThrow();
		proposal.answer(id + ".first", IntStream.range(0, MachineAnswers.nodeCount(proposal))
				.mapToObj(i -> i < all.size() ? all.get(i).address() : highest.plus(i - all.size() + 1L))
				.map(Address::toString).collect(Collectors.joining(", ")));
		if (name.equals(LAN)) {
			proposal.answer("gateway", all.stream().map(Attachment::gateway).filter(via -> !via.isEmpty()).findFirst()
					.orElse(""));
		} else if (proposal.given(subnet(name)).isEmpty()) {
			proposal.note(Severity.INFO, subnet(name), "Assumed that " + first.subnet() + " is the " + name
					+ " network");
		}
		owner(name, all);
	}

	/** For virtual machines the templates have no bonds or VLANs, so where they have any, their networks stay. */
	private void owner(String name, List<Attachment> all) {
		String id = "net." + name;
		boolean leased = all.stream().anyMatch(Attachment::leased);
		if (virtual) {
			proposal.answer(id + ".by", leased ? "dhcp" : nodes.stream().anyMatch(Machine::usesCloudInit) ? "cloud-init"
					: found.values().stream().flatMap(List::stream)
							.anyMatch(own -> own.isBonded() || !own.vlan().isEmpty()) ? "other" : "design");
		} else if (leased && proposal.given(id + ".first").isEmpty()) {
			proposal.note(Severity.WARNING, id + ".first", "These addresses come from DHCP, and the design makes them "
					+ "static. Take them out of the DHCP server's pool, or enter others");
		}
		String bridge = all.getFirst().bridge();
		if (!bridge.isEmpty() && name.equals(LAN) && proposal.draft().question("bridge").isPresent()) {
			proposal.answer("bridge", bridge);
		} else if (!bridge.isEmpty() && (!virtual || proposal.value(id + ".by").equals("design"))) {
			proposal.note(Severity.WARNING, id + ".on", "The design does without the bridge " + bridge
					+ "; if you need it, add 'bridge " + bridge + "' to the network " + name);
		}
	}

	/** The template's subnet must not hide one that the machines have. */
	private void unconfigured(String name) {
		proposal.answer("net." + name + ".by", "design");
		if (proposal.given(subnet(name)).isPresent()) {
			return;
		}
		String usual = proposal.value(subnet(name));
		int third = (NAMES.indexOf(name) + NAMES.size() + 1) * 10;
		Stream.of(usual, "172.30." + third + ".0/24", "192.168." + third + ".0/24")
				.filter(text -> nodes.stream().flatMap(node -> node.network().attachments().stream())
						.noneMatch(own -> own.subnet().overlaps(Cidr.parse(text))))
				.findFirst().ifPresent(free -> proposal.answer(subnet(name), free));
	}

	/** The templates have one mode, for all bonds or for the LAN's alone. */
	private void bondModes() {
		Map<String, String> modes = new LinkedHashMap<>();
		found.forEach((name, all) -> all.stream().map(Attachment::bondMode).filter(mode -> !mode.isEmpty()).findFirst()
				.ifPresent(mode -> modes.put(name, mode)));
		if (modes.isEmpty() || proposal.given("bond-mode").isPresent() || virtual) {
			return;
		}
		String mode = modes.getOrDefault(LAN, modes.values().iterator().next());
		// An assumed bond must work on any switch.
		boolean everywhere = proposal.draft().questions().stream()
				.filter(question -> question.id().matches("net\\.\\w+\\.on") && question.value().equals("bond"))
				.allMatch(question -> mode.equals(modes.get(question.id().split("\\.")[1])));
		String planned = everywhere || modes.containsKey(LAN) ? mode : "active-backup";
		proposal.answer("bond-mode", planned);
		proposal.answer("bond-scope", everywhere ? "all" : LAN);
		modes.forEach((name, own) -> {
			if (!own.equals(everywhere || name.equals(LAN) ? planned : "active-backup")) {
				proposal.note(Severity.WARNING, "bond-mode", "The bond of the " + name + " network has the mode " + own
						+ ", but the design makes it active-backup; set its mode in the design");
			}
		});
	}

	private void leftOut() {
		for (Machine node : nodes) {
			List<String> others = node.network().attachments().stream()
					.filter(own -> found.values().stream().noneMatch(all -> all.get(nodes.indexOf(node)) == own))
					.map(own -> describe(own) + (own.gateway().isEmpty() ? "" : " (its default route)")).toList();
			if (!others.isEmpty()) {
				proposal.note(Severity.WARNING, "networks", node.host() + " also has " + WordList.of(others)
						+ ". Add that to the design if it must outlast the build");
			}
		}
	}
}
