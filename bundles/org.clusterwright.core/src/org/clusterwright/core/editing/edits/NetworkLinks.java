package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** Bonds and NICs, on all nodes at once. */
public final class NetworkLinks {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	private static final String ACTIVE_BACKUP = "active-backup";

	private NetworkLinks() {
	}

	/** Names for NICs: first those that every node has and nothing uses, then the next of their series. */
	public static List<String> freeNics(Cluster design, int count) {
		EffectiveCluster cluster = Stacks.effective(design);
		Set<String> taken = takenNames(design);
		List<String> names = new ArrayList<>();
		for (String name : taken) {
			if (names.size() < count && cluster.nodes().stream().allMatch(node -> isIdle(cluster, node, name))) {
				names.add(name);
			}
		}
		while (names.size() < count) {
			names.add(next(taken));
			taken.add(names.getLast());
		}
		return names;
	}

	/** A name that no NIC has. */
	public static String nextNic(Cluster design) {
		return next(takenNames(design));
	}

	/** Shorter names come first, so that eth10 follows eth9. */
	private static Set<String> takenNames(Cluster design) {
		Set<String> taken = new TreeSet<>(Comparator.comparing(String::length).thenComparing(name -> name));
		Stream.concat(Statements.all(design, Network.class).stream().map(Network::getNic),
				NextFree.names(design, Literals.NIC).stream())
				.filter(Objects::nonNull).forEach(taken::add);
		return taken;
	}

	private static String next(Set<String> taken) {
		return taken.isEmpty() ? "eth0" : NextFree.name(List.copyOf(taken).getLast(), taken);
	}

	private static boolean isIdle(EffectiveCluster cluster, EffectiveNode node, String name) {
		return cluster.hardware().nics(node).stream()
				.anyMatch(nic -> nic.name().value().equals(name) && nic.bond().isEmpty() && nic.networks().isEmpty());
	}

	/** Adds a bond that works with any switch. It shares the parameters of the last bond of that kind. */
	public static Bond addBond(Cluster design) {
		EffectiveCluster cluster = Stacks.effective(design);
		Optional<EObject> like = Optional.empty();
		for (Bond bond : EcoreUtil2.getAllContentsOfType(design, Bond.class)) {
			// The targets of ARP monitoring are in the subnet of one bond.
			if (cluster.bonding().of(bond).filter(EffectiveBond::isActiveBackup).isPresent()
					&& Settings.find((Bonds) bond.eContainer(), "arp-ip-target").isEmpty()) {
				like = Optional.of(bond);
			}
		}
		Bond bond = NetworkEdits.addBond(design, like);
		if (like.isEmpty()) {
			Parameters.set((Bonds) bond.eContainer(), "mode", ACTIVE_BACKUP);
			// A booting switch raises its links long before it forwards packets.
			Parameters.set((Bonds) bond.eContainer(), "updelay", "120s");
		}
		return bond;
	}

	/** The node's NIC of this name, which is added if it has none. */
	public static Nic nicOf(Node node, String name) {
		return find(node, name).orElseGet(() -> add(node, name));
	}

	public static Optional<Nic> find(Node node, String name) {
		return Statements.all(node, Nic.class).stream().filter(nic -> name.equals(nic.getName())).findFirst();
	}

	private static Nic add(Node node, String name) {
		Nic nic = MAKE.createNic();
		nic.setName(name);
		return Insertions.put(node, nic);
	}

	/** Puts these NICs of every node into a bond. The networks that were on them are then on the bond. */
	public static void join(Cluster design, Bond bond, List<String> nics) {
		for (Node node : Statements.all(design, Node.class)) {
			nics.forEach(name -> nicOf(node, name).setBond(bond));
		}
		for (Network network : Statements.all(design, Network.class)) {
			if (network.getNic() != null && nics.contains(network.getNic())) {
				network.setNic(null);
				network.setBond(bond);
			}
		}
	}

	/** The name of a bond's first NIC, if it is the same on all nodes. */
	static Optional<String> firstNic(Cluster design, Bond bond) {
		List<Optional<String>> names = Statements.all(design, Node.class).stream()
				.map(node -> Statements.all(node, Nic.class).stream().filter(nic -> nic.getBond() == bond).findFirst()
						.map(Nic::getName)).distinct().toList();
		return names.size() == 1 ? names.getFirst() : Optional.empty();
	}
}
