package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** New networks, bonds, switches and what else is cabled. */
public final class NetworkEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;
	/** RFC 5737. */
	private static final Cidr DOCUMENTATION = Cidr.parse("192.0.2.0/24");

	private NetworkEdits() {
	}

	/** Adds a bond to those that a bond stands among, so that it has the same parameters; else a bond of its own. */
	public static Bond addBond(Cluster cluster, Optional<EObject> beside) {
		Bond bond = MAKE.createBond();
		bond.setName(next(cluster));
		Optional<Bonds> group = beside.filter(Bond.class::isInstance).map(Bond.class::cast).map(b -> (Bonds) b.eContainer());
		if (group.isPresent()) {
			group.get().getBonds().add(group.get().getBonds().indexOf(beside.get()) + 1, bond);
		} else {
			Bonds own = MAKE.createBonds();
			own.getBonds().add(bond);
			Insertions.put(cluster, own);
		}
		return bond;
	}

	private static String next(Cluster cluster) {
		List<EObject> bonds = ReferenceCandidates.all(cluster, DesignPackage.Literals.BOND);
		return bonds.isEmpty() ? "bond0" : NextFree.name(ReferenceCandidates.name(bonds.get(bonds.size() - 1)), NextFree.names(cluster, DesignPackage.Literals.BOND));
	}

	/** Gives a bond a statement of its own, with a copy of the parameters that it shared. */
	public static void separate(Bond bond) {
		Bonds shared = (Bonds) bond.eContainer();
		if (shared.getBonds().size() == 1) {
			throw new RefusedEdit("This bond already has its own parameters.");
		}
		Bonds own = MAKE.createBonds();
		shared.getStatements().forEach(s -> own.getStatements().add(org.eclipse.emf.ecore.util.EcoreUtil.copy(s)));
		Cluster cluster = (Cluster) shared.eContainer();
		shared.getBonds().remove(bond);
		own.getBonds().add(bond);
		cluster.getStatements().add(cluster.getStatements().indexOf(shared) + 1, own);
	}

	public static Switch addSwitch(Cluster cluster, Optional<EObject> beside) {
		Switch made = MAKE.createSwitch();
		made.setName(NextFree.first("switch", NextFree.names(cluster, DesignPackage.Literals.SWITCH)));
		return Insertions.put(cluster, beside, made);
	}

	/** Adds a port to those of a switch that something is said about: the number behind the last. */
	public static SwitchPort addSwitchPort(Switch owner, Optional<EObject> beside) {
		List<SwitchPort> there = Statements.all(owner, SwitchPort.class);
		SwitchPort port = MAKE.createSwitchPort();
		port.setName(there.isEmpty() ? "1" : NextFree.name(String.valueOf(there.get(there.size() - 1).getName()), there.stream().map(SwitchPort::getName).collect(Collectors.toSet())));
		return Insertions.put(owner, beside, port);
	}

	public static Pdu addPdu(Cluster cluster, Optional<EObject> beside) {
		Pdu made = MAKE.createPdu();
		made.setName(NextFree.first("pdu", NextFree.names(cluster, DesignPackage.Literals.PDU)));
		return Insertions.put(cluster, beside, made);
	}

	/** Adds a name of /etc/hosts; its address is the next free one of the range for documentation, to be replaced. */
	public static Host addHost(Cluster cluster, Optional<EObject> beside) {
		Host made = MAKE.createHost();
		made.setName(NextFree.first("host", NextFree.names(cluster, DesignPackage.Literals.HOST)));
		made.setAddress(new NextFree(cluster).address(DOCUMENTATION, DOCUMENTATION.network()).orElse(DOCUMENTATION.network()));
		return Insertions.put(cluster, beside, made);
	}

	/** Adds a route to a network, to be filled in: through the network's gateway, or its first address. */
	public static Route addRoute(Network network, Optional<EObject> beside) {
		if (network.getSubnet() == null) {
			throw new RefusedEdit("Give the network a subnet first. The route's gateway must be in it.");
		}
		Route route = MAKE.createRoute();
		IpVersion version = network.getSubnet().version();
		route.setDestination(version == IpVersion.V4 ? DOCUMENTATION : Cidr.parseAny("2001:db8::/64"));
		route.setGateway(Settings.list(network, "gateway").stream().flatMap(g -> AddressOwners.address(g.value()).stream()).filter(g -> g.version() == version).findFirst()
				.orElseGet(network.getSubnet()::usualGateway));
		return Insertions.put(network, beside, route);
	}
}
