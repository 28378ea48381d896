package org.clusterwright.core.editing.edits;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.KeptValues;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** New nodes and their parts, after the pattern of those that are there. */
public final class NodeEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private NodeEdits() {
	}

	/**
	 * Appends a node like another: the next name and id, the next addresses, ports and outlets, the same bonds and fence methods. MAC addresses are
	 * left out, since they are on the new machine's board, and so is a fence delay.
	 */
	public static Node add(Cluster cluster, Optional<EObject> beside) {
		return append(cluster, beside, new Decisions(Map.of()), false);
	}

	/** As {@link #add(Cluster, Optional)}, and adapts the settings that depend on the number of nodes. */
	public static Node add(Cluster cluster, Optional<EObject> beside, Decisions decisions) {
		return add(cluster, beside, decisions, false);
	}

	/** As {@link #add(Cluster, Optional, Decisions)}, and also asks for its name, its BMC and its outlets. */
	public static Node addAsking(Cluster cluster, Optional<EObject> beside, Decisions decisions) {
		return add(cluster, beside, decisions, true);
	}

	private static Node add(Cluster cluster, Optional<EObject> beside, Decisions decisions, boolean asks) {
		KeptValues kept = new KeptValues(cluster);
		RenamedNics renamed = RenamedNics.in(Stacks.effective(cluster));
		Node made = append(cluster, beside, decisions, asks);
		// Where the disks are is only known once the DRBD resources name their nodes.
		kept.restore();
		new NodeCount(cluster, decisions).follow(made.getVotes() == null ? 1 : made.getVotes());
		new DiskPlacement(cluster, decisions).restrict(service -> true);
		if (Statements.all(cluster, Node.class).size() == 3 && !NextFree.names(cluster, DesignPackage.Literals.DRBD_RESOURCE).isEmpty()) {
			decisions.note("The DRBD resources stay on their two nodes, so nothing that uses them can run on " + made.getName() + ".");
		}
		if (asks) {
			new SpareDisks(cluster, decisions).askFor(made);
		}
		if (renamed.needMacsOf(made)) {
			decisions.note("Enter the MAC addresses of " + made.getName() + " next. Without them, the other nodes' NICs "
					+ "would get other names, and even a practice cluster refuses the change.");
		}
		return made;
	}

	private static Node append(Cluster cluster, Optional<EObject> beside, Decisions decisions, boolean asks) {
		List<Node> nodes = Statements.all(cluster, Node.class);
		Optional<Node> pattern = beside.filter(Node.class::isInstance).map(Node.class::cast).or(() -> nodes.isEmpty() ? Optional.empty() : Optional.of(nodes.get(nodes.size() - 1)));
		if (pattern.isEmpty()) {
			Node first = MAKE.createNode();
			first.setName("node1");
			first.setNodeId(1L);
			return Insertions.put(cluster, first);
		}
		Node like = pattern.get();
		Node made = EcoreUtil.copy(like);
		made.setName(NextFree.hostName(String.valueOf(nodes.getLast().getName()), NextFree.names(cluster, DesignPackage.Literals.NODE)));
		if (like.getShortName() != null) {
			made.setShortName(NextFree.name(like.getShortName(), nodes.stream().map(Node::getShortName).filter(Objects::nonNull).collect(Collectors.toSet())));
		}
		Map<EObject, Address> addresses = own(made);
		Set<Address> taken = new NextFree(cluster).addresses();
		boolean numbered = nodes.stream().anyMatch(n -> n.getNodeId() != null);
		long id = Stacks.effective(cluster).nodes().stream().mapToLong(n -> n.id().value()).max().orElse(0) + 1;
		made.setNodeId(numbered ? (Long) id : null);
		Insertions.put(cluster, Optional.of(nodes.getLast()), made);
		NewNode fresh = new NewNode(cluster, made, decisions);
		renew(cluster, made, addresses);
		if (asks) {
			NodeValues.ask(made, decisions);
		}
		fresh.forget(like);
		fresh.avoid(taken);
		fresh.join(like);
		return made;
	}

	/** What is written of a copy's addresses, and taken out. */
	private static Map<EObject, Address> own(Node made) {
		Map<EObject, Address> addresses = new LinkedHashMap<>();
		Statements.all(made, Bmc.class).stream().filter(b -> b.getAddress() != null).forEach(b -> addresses.put(b, b.getAddress()));
		Statements.all(made, NodeAddress.class).stream().filter(a -> a.getAddress() != null).forEach(a -> addresses.put(a, a.getAddress()));
		addresses.keySet().forEach(e -> set(e, null));
		return addresses;
	}

	private static void set(EObject element, Address address) {
		element.eSet(element instanceof Bmc ? DesignPackage.Literals.BMC__ADDRESS : DesignPackage.Literals.NODE_ADDRESS__ADDRESS, address);
	}

	/** Gives a copy what no two nodes can share. */
	private static void renew(Cluster cluster, Node made, Map<EObject, Address> addresses) {
		Set<Address> taken = new HashSet<>(new NextFree(cluster).addresses());
		addresses.forEach((element, address) -> set(element, NextFree.reserve(address, 1, taken)));
		Map<Switch, Set<String>> ports = new HashMap<>();
		cluster.eAllContents().forEachRemaining(e -> {
			if (e instanceof Plugged plugged && plugged.getSwitch() != null && plugged.getSwitchPort() != null && !EcoreUtil.isAncestor(made, e)) {
				ports.computeIfAbsent(plugged.getSwitch(), s -> new HashSet<>()).add(plugged.getSwitchPort());
			}
		});
		made.eAllContents().forEachRemaining(e -> {
			if (e instanceof Plugged plugged && plugged.getSwitch() != null && plugged.getSwitchPort() != null) {
				Set<String> used = ports.computeIfAbsent(plugged.getSwitch(), s -> new HashSet<>());
				plugged.setSwitchPort(NextFree.name(plugged.getSwitchPort(), used));
				used.add(plugged.getSwitchPort());
			}
		});
		Statements.all(made, Nic.class).forEach(n -> n.setMac(null));
		outlets(cluster, made);
	}

	private static void outlets(Cluster cluster, Node made) {
		FenceWords words = Stacks.fenceWords(cluster);
		Map<Pdu, Set<Long>> used = new HashMap<>();
		Statements.all(cluster, Node.class).stream().filter(n -> n != made).forEach(n -> Statements.all(n, Psu.class).stream().filter(p -> p.getPdu() != null && p.getOutlet() != null)
				.forEach(p -> used.computeIfAbsent(p.getPdu(), k -> new HashSet<>()).add(p.getOutlet())));
		Map<Pdu, Map<String, String>> renumbered = new HashMap<>();
		for (Psu psu : Statements.all(made, Psu.class)) {
			if (psu.getPdu() != null && psu.getOutlet() != null) {
				Set<Long> taken = used.computeIfAbsent(psu.getPdu(), k -> new HashSet<>());
				long outlet = psu.getOutlet();
				while (taken.contains(outlet)) {
					outlet++;
				}
				taken.add(outlet);
				renumbered.computeIfAbsent(psu.getPdu(), k -> new HashMap<>()).put(String.valueOf(psu.getOutlet()), String.valueOf(outlet));
				psu.setOutlet(outlet);
			}
		}
		for (FenceMethod method : Statements.all(made, FenceMethod.class)) {
			for (FenceCall call : Statements.all(method, FenceCall.class)) {
				Map<String, String> outlets = call.getDevice() == null || call.getDevice().getPdu() == null ? Map.of() : renumbered.getOrDefault(call.getDevice().getPdu(), Map.of());
				call.getParameters().stream().filter(p -> words.isPlug(p.getKey())).flatMap(p -> p.getValues().stream()).filter(TextValue.class::isInstance).map(TextValue.class::cast)
						.filter(v -> outlets.containsKey(v.getText())).forEach(v -> v.setText(outlets.get(v.getText())));
			}
		}
	}

	/** Adds a NIC to a node, called like the next of its last. */
	public static Nic addNic(Node node, Optional<EObject> beside) {
		List<Nic> nics = Statements.all(node, Nic.class);
		Set<String> names = nics.stream().map(Nic::getName).collect(Collectors.toSet());
		Nic nic = MAKE.createNic();
		nic.setName(nics.isEmpty() ? "eth0" : NextFree.name(String.valueOf(nics.get(nics.size() - 1).getName()), names));
		return Insertions.put(node, beside, nic);
	}

	/** Adds a power supply to a node, on the first PDU. */
	public static Psu addPsu(Node node, Optional<EObject> beside) {
		Psu psu = MAKE.createPsu();
		psu.setName(NextFree.first("psu", Statements.all(node, Psu.class).stream().map(Psu::getName).collect(Collectors.toSet())));
		return Insertions.put(node, beside, psu);
	}
}
