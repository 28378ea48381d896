package org.clusterwright.formats.ifcfg;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;

/** Finds or creates the NICs, bonds and networks that native files mention. */
public final class NetworkStatements {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private NetworkStatements() {
	}

	public static boolean isDeviceName(String name) {
		return FoundDevice.NAME.matcher(name).matches();
	}

	public static Optional<Nic> findNic(Node node, String name) {
		return Statements.all(node, Nic.class).stream().filter(n -> name.equals(n.getName())).findFirst();
	}

	public static Nic nic(Node node, String name) {
		return findNic(node, name).orElseGet(() -> {
			Nic nic = MAKE.createNic();
			nic.setName(name);
			return Insertions.put(node, nic);
		});
	}

	public static Optional<Bond> findBond(Cluster design, String name) {
		return Statements.all(design, Bonds.class).stream().flatMap(b -> b.getBonds().stream()).filter(b -> name.equals(b.getName())).findFirst();
	}

	public static Bond bond(Cluster design, String name) {
		return findBond(design, name).orElseGet(() -> {
			Bond bond = MAKE.createBond();
			bond.setName(name);
			Insertions.put(design, MAKE.createBonds()).getBonds().add(bond);
			return bond;
		});
	}

	/** Puts a NIC into a bond, as the first free link from {@code first} on. */
	public static void enslave(Nic nic, Bond bond, long first) {
		List<Long> taken = Statements.all((Node) nic.eContainer(), Nic.class).stream().filter(n -> n.getBond() == bond).map(Nic::getLink).toList();
		long link = first;
		while (taken.contains(link)) {
			link++;
		}
		nic.setBond(bond);
		nic.setLink(link);
	}

	/** A new network without a subnet, named after its device. {@code carrier} is a NIC, a bond, or a VLAN such as {@code bond0.100}. */
	public static Network network(Cluster design, Optional<String> carrier, Optional<String> bridge) {
		Network network = MAKE.createNetwork();
		network.setName("net-" + bridge.or(() -> carrier).orElseThrow().replace('.', '-'));
		carrier.map(c -> c.split("\\.")).ifPresent(parts -> {
			if (FoundDevice.isBondName(parts[0]) || findBond(design, parts[0]).isPresent()) {
				network.setBond(bond(design, parts[0]));
			} else {
				network.setNic(parts[0]);
			}
			network.setVlan(parts.length > 1 ? Long.valueOf(parts[1]) : null);
		});
		bridge.ifPresent(name -> {
			network.setBridge(MAKE.createBridge());
			network.getBridge().setName(name);
		});
		return Insertions.put(design, network);
	}

	static void setIfValid(Block block, String key, String text) {
		Stacks.catalog(block).spec(block, key).filter(s -> s.type().accepts(text)).ifPresent(s -> Parameters.set(block, key, text));
	}
}
