package org.clusterwright.core.editing.edits;

import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.StorageLayout;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** What a user calls an element of a design, with what it is of: "call of pdu2 in method pdu of an-node01". */
public final class ElementNames {
	private ElementNames() {
	}

	public static String of(EObject element) {
		EObject owner = element.eContainer();
		return switch (owner) {
			case null -> own(element);
			case Cluster c -> own(element);
			case Drbd d -> own(element);
			case Bonds b -> own(element);
			case Node n -> own(element) + " of " + n.getName();
			case Named n when element instanceof Partition ->
				own(element) + (n.eContainer() instanceof Node node ? " of " + node.getName() : "");
			case Named n when element instanceof LogicalVolume || element instanceof PhysicalVolume || element instanceof DrbdPeer -> own(element) + " of " + n.getName();
			case ServiceResource r -> own(element) + " in " + of(service(r));
			default -> own(element) + " in " + of(owner);
		};
	}

	/** With what it is nested in or comes after: "fs www_fs in service www, under drbd web". */
	public static String withPlace(EObject element) {
		return of(element) + Reordering.neighbour(element, -1).map(before -> ", after " + own(before))
				.orElse(element.eContainer() instanceof ServiceResource parent ? ", under " + own(parent) : "");
	}

	private static EObject service(EObject resource) {
		return resource instanceof ServiceResource r ? service(r.eContainer()) : resource;
	}

	/** Without what it is of: "partition sdb1". */
	public static String own(EObject element) {
		return switch (element) {
			case Bmc b -> "BMC";
			case Nic n -> "NIC " + n.getName();
			case Psu p -> "power supply " + p.getName();
			case NodeAddress a -> "address on " + name(a.getNetwork());
			case FenceCall c -> "call to " + name(c.getDevice());
			case Partition p -> "partition " + name(p);
			case DrbdResource r -> "DRBD resource " + r.getName();
			case DrbdPeer p -> "peer " + name(p.getNode());
			case LogicalVolume v -> "volume " + v.getName();
			case PhysicalVolume v -> "physical volume " + (v.getResource() == null ? v.getDevice() : name(v.getResource()));
			case GuestDisk d -> (d.isState() ? "state on " : "disk ") + name(d.getResource() != null ? d.getResource() : d.getVolume());
			case GuestNic n -> "NIC on " + name(n.getBridge());
			case DomainMember m -> "member " + name(m.getNode());
			case ResourceDefinition r -> r.getType() + " " + r.getName();
			case ServiceResource r -> r.getType() + " " + r.getName();
			case VmService v -> "vm " + name(v.getGuest());
			case Route r -> "route to " + r.getDestination();
			case Heuristic h -> "heuristic " + h.getProgram();
			default -> ElementsInText.title(element);
		};
	}

	/** Without its kind, for a tree, a title or a diagram: "sdb1". What has no name goes by what it refers to. */
	public static String name(EObject element) {
		return switch (element) {
			case null -> "?";
			case Named named -> named.getName() == null ? "?" : named.getName();
			case Partition partition -> partitionName(partition);
			case PhysicalVolume volume ->
				volume.getDevice() == null ? name(volume.getResource()) : DeviceReferences.bare(volume.getDevice());
			case Bonds bonds -> String.join(", ", bonds.getBonds().stream().map(ElementNames::name).toList());
			case FenceCall call -> name(call.getDevice());
			case GuestDisk disk -> name(disk.getResource() != null ? disk.getResource() : disk.getVolume());
			case GuestNic nic -> name(nic.getBridge());
			case DomainMember member -> name(member.getNode());
			case VmService vm -> name(vm.getGuest());
			case Route route -> String.valueOf(route.getDestination());
			default -> own(element);
		};
	}

	/** The name, and the node if it is one node's: "eth0 (node1)". */
	public static String withNode(EObject element) {
		Node node = EcoreUtil2.getContainerOfType(element.eContainer(), Node.class);
		return node == null ? name(element) : name(element) + " (" + name(node) + ")";
	}

	/** The name of the device at a path, which may be a stable one: "sdb1" for /dev/disk/by-partlabel/data-1. */
	public static String device(StorageLayout layout, String path) {
		return DeviceReferences.bare(layout.plainPath(path));
	}

	/** The design refers to a partition by this name, whatever path the nodes use for it. */
	private static String partitionName(Partition partition) {
		return partition.eContainer() instanceof Block disk && partition.getNumber() != null
				? DeviceReferences.bare(new DeviceReferences(disk).device(partition.getNumber()))
				: String.valueOf(partition.getNumber());
	}
}
