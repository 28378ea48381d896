package org.clusterwright.core.editing.forms;

import static org.clusterwright.core.editing.forms.FormEdit.adding;
import static org.clusterwright.core.editing.forms.FormEdit.addingIn;
import static org.clusterwright.core.editing.forms.FormEdit.idOf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.edits.NetworkLinks;
import org.clusterwright.core.editing.edits.NewNetwork;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** The Add menu of the page of nodes and networks. */
final class NetworkPageEdits {
	private static final String SUBNET = "Subnet";
	private static final String NICS = "NICs";

	/** Asks what a kind of link needs, and returns what then puts the network on it. */
	private interface Link {
		Runnable ask(Network network, Entries entries);
	}

	private NetworkPageEdits() {
	}

	static List<FormEdit> all() {
		return List.of(
				FormEdit.of(idOf(Literals.NODE), "Node", Dialog.DECISIONS, (design, row, entries) -> NodeEdits
						.addAsking(design, row.filter(Node.class::isInstance), entries.decisions())),
				FormEdit.of("add-nics", "NIC on All Nodes", Dialog.VALUES, NetworkPageEdits::addNics)
						.when((_, row) -> row.filter(one -> one instanceof Bond
								|| EcoreUtil2.getContainerOfType(one, Node.class) != null).isPresent()),
				addingIn(Node.class, Literals.NIC, "NIC on This Node", NodeEdits::addNic),
				addingIn(Node.class, Literals.PSU, "Power Supply", NodeEdits::addPsu),
				FormEdit.of(idOf(Literals.NETWORK), "Network", Dialog.VALUES, NetworkPageEdits::addNetwork),
				addingIn(Network.class, Literals.ROUTE, "Route", NetworkEdits::addRoute)
						.asking("Destination", FeatureProperty.required(Literals.ROUTE__DESTINATION))
						.asking("Via", FeatureProperty.required(Literals.ROUTE__GATEWAY)),
				FormEdit.of(idOf(Literals.BOND), "Bond", Dialog.VALUES, NetworkPageEdits::addBond),
				FormEdit.of(idOf(Literals.SWITCH), "Switch", Dialog.VALUES, SwitchAddition::add),
				addingIn(Switch.class, Literals.SWITCH_PORT, "Switch Port", NetworkEdits::addSwitchPort),
				FencingPageEdits.pdu(),
				adding(Literals.HOST, "Other Host", NetworkEdits::addHost).named()
						.asking("Address", FeatureProperty.required(Literals.HOST__ADDRESS)));
	}

	private static EObject addNetwork(Cluster design, Optional<EObject> row, Entries entries) {
		NewNetwork adding = new NewNetwork(design);
		entries.explain(adding.isFirst() ? "Adds the network that corosync uses, with an address on every node."
				: "Adds a network, with its interfaces and an address on every node.");
		SequencedMap<String, Link> links = links(design);
		String suggested = adding.freeSubnet().map(Cidr::toString).orElse("");
		Optional<NetworkRole> role = entries.choice("Used for", adding.uses());
		Network network = adding.begin(role);
		role.ifPresent(one -> new RoleProperty(one).write(network, "yes"));
		entries.field("Name", network, FeatureProperty.name(), "");
		String subnet = entries.text(SUBNET, suggested, "Such as 10.10.0.0/24");
		String label = "Address of " + Statements.first(design, Node.class).map(Node::getName).orElse("the first node");
		String first = entries.text(label, firstAddress(adding, subnet), "The other nodes get the next ones");
		Runnable connect = entries.choice("Connection", links).ask(network, entries);
		entries.complete();
		network.setSubnet(parsed(SUBNET, subnet, Cidr::parseAny));
		connect.run();
		adding.number(network, parsed(label, first, Address::parseAny));
		return network;
	}

	private static String firstAddress(NewNetwork adding, String subnet) {
		try {
			return adding.firstAddress(Cidr.parseAny(subnet)).toString();
		} catch (IllegalArgumentException e) {
			// The subnet's own field says what is wrong.
			return "?";
		}
	}

	private static <T> T parsed(String label, String text, Function<String, T> parser) {
		try {
			return parser.apply(text);
		} catch (IllegalArgumentException e) {
			throw new RefusedEdit(label + ": " + e.getMessage());
		}
	}

	/** What a new network can be on. The first is an unused bond, or else what the other networks have. */
	private static SequencedMap<String, Link> links(Cluster design) {
		List<Network> there = Statements.all(design, Network.class);
		SequencedMap<String, Link> links = new LinkedHashMap<>();
		links.put("A NIC of its own", NetworkPageEdits::onNic);
		links.put("A new bond", NetworkPageEdits::onNewBond);
		if (there.stream().anyMatch(network -> network.getBond() != null)) {
			links.putFirst("A new bond", NetworkPageEdits::onNewBond);
		}
		for (Network other : there) {
			String link = other.getBond() == null ? other.getNic() : other.getBond().getName();
			if (NetworkOwner.isExternal(other)) {
				String owner = NetworkOwner.of(other).word();
				Link external = (network, _) -> () -> Parameters.set(network, NetworkOwner.KEY, owner);
				links.putFirst("Configured by " + owner + ", not by the design", external);
			} else if (link != null) {
				links.putIfAbsent("A VLAN on " + link, (network, entries) -> onVlan(network, other, link, entries));
			}
		}
		for (Bond bond : EcoreUtil2.getAllContentsOfType(design, Bond.class)) {
			if (there.stream().noneMatch(network -> network.getBond() == bond)) {
				links.putFirst("The unused bond " + bond.getName(), (network, _) -> () -> network.setBond(bond));
			}
		}
		return links;
	}

	private static Runnable onNewBond(Network network, Entries entries) {
		Cluster design = (Cluster) network.eContainer();
		NicEntries nics = new NicEntries(entries, NICS, NetworkLinks.freeNics(design, 2), nodes(design));
		return () -> {
			refuseUsed(design, NICS, nics.names(), null);
			network.setBond(NetworkLinks.addBond(design));
			NetworkLinks.join(design, network.getBond(), nics.names());
			nics.writeMacs();
		};
	}

	private static Runnable onNic(Network network, Entries entries) {
		Cluster design = (Cluster) network.eContainer();
		NicEntries nic = new NicEntries(entries, "NIC", NetworkLinks.freeNics(design, 1), nodes(design));
		return () -> {
			refuseUsed(design, "NIC", nic.names(), null);
			String name = only(nic, "NIC");
			nodes(design).forEach(node -> NetworkLinks.nicOf(node, name));
			network.setNic(name);
			nic.writeMacs();
		};
	}

	private static String only(NicEntries nics, String label) {
		if (nics.names().size() > 1) {
			throw new RefusedEdit(label + ": Enter one name.");
		}
		return nics.names().getFirst();
	}

	/** @param allowed the NIC whose networks are meant to move; null if there is none */
	private static void refuseUsed(Cluster design, String label, List<String> nics, String allowed) {
		for (Network other : Statements.all(design, Network.class)) {
			if (other.getNic() != null && nics.contains(other.getNic()) && !other.getNic().equals(allowed)) {
				throw new RefusedEdit(label + ": Network " + other.getName() + " is on " + other.getNic()
						+ ". Enter another name.");
			}
		}
	}

	private static Runnable onVlan(Network network, Network other, String link, Entries entries) {
		long free = new NextFree((Cluster) network.eContainer()).vlan(link);
		entries.explain("Adds a VLAN, with an address on every node. The switches must carry it.");
		entries.field("VLAN", network, FeatureProperty.of(Literals.NETWORK__VLAN), String.valueOf(free));
		return () -> {
			network.setBond(other.getBond());
			network.setNic(other.getNic());
		};
	}

	private static EObject addBond(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a bond with its NICs on every node. If one cable fails, the other takes over.");
		SequencedMap<String, Optional<String>> carried = new LinkedHashMap<>();
		for (Network network : Statements.all(design, Network.class)) {
			if (network.getNic() != null && !NetworkOwner.isExternal(network)) {
				String title = network.getName() + ", which is on " + network.getNic();
				carried.put(title, Optional.of(network.getNic()));
				if (row.filter(one -> one == network || one instanceof Nic nic
						&& network.getNic().equals(nic.getName())).isPresent()) {
					carried.putFirst(title, carried.get(title));
				}
			}
		}
		carried.put("None yet", Optional.empty());
		Optional<String> own = entries.choice("For network", carried);
		List<String> suggested = new ArrayList<>(own.stream().toList());
		suggested.addAll(NetworkLinks.freeNics(design, 2 - suggested.size()));
		Bond bond = NetworkLinks.addBond(design);
		entries.field("Name", bond, FeatureProperty.name(), "");
		NicEntries nics = new NicEntries(entries, NICS, suggested, nodes(design));
		entries.complete();
		List<String> names = nics.names();
		refuseUsed(design, NICS, names, own.orElse(null));
		if (own.isPresent() && !names.contains(own.get())) {
			throw new RefusedEdit(NICS + ": Include " + own.get() + ", which the network is on.");
		}
		NetworkLinks.join(design, bond, names);
		nics.writeMacs();
		return bond;
	}

	private static EObject addNics(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a NIC to every node. To add one for a new network, use Add > Network.");
		List<Node> nodes = nodes(design);
		if (nodes.isEmpty()) {
			throw new RefusedEdit("Add a node first.");
		}
		SequencedMap<String, Optional<Bond>> bonds = new LinkedHashMap<>();
		bonds.put("None", Optional.empty());
		for (Bond bond : EcoreUtil2.getAllContentsOfType(design, Bond.class)) {
			bonds.put(bond.getName(), Optional.of(bond));
			if (row.equals(Optional.of(bond))) {
				bonds.putFirst(bond.getName(), Optional.of(bond));
			}
		}
		Optional<Bond> bond = entries.choice("Bond", bonds);
		NicEntries nic = new NicEntries(entries, "Name", List.of(NetworkLinks.nextNic(design)), nodes);
		entries.complete();
		String name = only(nic, "Name");
		if (nodes.stream().anyMatch(node -> NetworkLinks.find(node, name).isPresent())) {
			throw new RefusedEdit("Name: There is such a NIC already. Enter another name.");
		}
		nodes.forEach(node -> NetworkLinks.nicOf(node, name).setBond(bond.orElse(null)));
		nic.writeMacs();
		return NetworkLinks.nicOf(
				row.map(one -> EcoreUtil2.getContainerOfType(one, Node.class)).orElse(nodes.getFirst()), name);
	}

	private static List<Node> nodes(Cluster design) {
		return Statements.all(design, Node.class);
	}
}
