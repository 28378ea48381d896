package org.clusterwright.core.forms;

import static org.clusterwright.core.forms.FormEdit.adding;
import static org.clusterwright.core.forms.FormEdit.addingIn;
import static org.clusterwright.core.forms.FormEdit.idOf;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.edits.DrbdEdits;
import org.clusterwright.core.edits.FenceEdits;
import org.clusterwright.core.edits.NetworkEdits;
import org.clusterwright.core.edits.NodeEdits;
import org.clusterwright.core.edits.StorageEdits;
import org.clusterwright.core.edits.VolumeEdits;
import org.clusterwright.core.forms.FormEdit.Dialog;
import org.clusterwright.core.properties.DiskSizeProperty;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.properties.ReferenceProperty;
import org.clusterwright.core.properties.SizeInput;
import org.clusterwright.core.start.NewFenceDevice;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.AgentNeeds;
import org.eclipse.emf.ecore.EObject;

/** The menus of the form pages, apart from what every row has: Rename, Remove, Move Up and Move Down. */
public final class FormEdits {
	static final String SIZE_HINT = "Such as 50GiB";
	static final String DISK_HINT = "As on its label, such as 960GB";

	private FormEdits() {
	}

	/** In the order of the menus. */
	public static List<FormEdit> of(FormArea page) {
		return switch (page) {
			case OVERVIEW -> List.of();
			case NETWORK -> network();
			case FENCING -> Stream.concat(fencing().stream(), StatedResourceEdits.changes().stream()).toList();
			case STORAGE -> storage();
			case DRBD -> List.of(adding(Literals.DRBD_RESOURCE, "DRBD Resource", DrbdEdits::addResource).named()
					.asking("Disk", FeatureProperty.of(Literals.DRBD_RESOURCE__DISK)));
			case VOLUMES -> volumes();
			case SERVICES -> Stream.concat(ServicePageEdits.all().stream(), StatedResourceEdits.changes().stream())
					.toList();
		};
	}

	private static List<FormEdit> network() {
		return List.of(
				FormEdit.of(idOf(Literals.NODE), "Node", Dialog.DECISIONS, (design, row, entries) -> NodeEdits
						.add(design, row.filter(Node.class::isInstance), entries.decisions())),
				addingIn(Node.class, Literals.NIC, "NIC", NodeEdits::addNic),
				addingIn(Node.class, Literals.PSU, "Power Supply", NodeEdits::addPsu),
				FormEdit.of(idOf(Literals.NETWORK), "Network", Dialog.VALUES, FormEdits::addNetwork),
				addingIn(Network.class, Literals.ROUTE, "Route", NetworkEdits::addRoute)
						.asking("Destination", FeatureProperty.required(Literals.ROUTE__DESTINATION))
						.asking("Via", FeatureProperty.required(Literals.ROUTE__GATEWAY)),
				FormEdit.of(idOf(Literals.BOND), "Bond", Dialog.NONE,
						(design, row, entries) -> NetworkEdits.addBond(design, row)),
				adding(Literals.SWITCH, "Switch", NetworkEdits::addSwitch),
				addingIn(Switch.class, Literals.SWITCH_PORT, "Switch Port", NetworkEdits::addSwitchPort),
				adding(Literals.PDU, "PDU", NetworkEdits::addPdu),
				adding(Literals.HOST, "Other Host", NetworkEdits::addHost).named()
						.asking("Address", FeatureProperty.required(Literals.HOST__ADDRESS)));
	}

	private static EObject addNetwork(Cluster design, Optional<EObject> row, Entries entries) {
		Network network = NetworkEdits.addNetwork(design, Optional.empty());
		entries.field("Name", network, FeatureProperty.name(), "");
		entries.field("Subnet", network, FeatureProperty.of(Literals.NETWORK__SUBNET), "");
		if (network.getBond() != null) {
			entries.field("Bond", network, ReferenceProperty.of(Literals.NETWORK__BOND), "");
		}
		if (network.getVlan() != null) {
			entries.explain("Every link has a network, so this one is a VLAN. The switches must carry it.");
			entries.field("VLAN", network, FeatureProperty.of(Literals.NETWORK__VLAN), "");
		}
		return network;
	}

	private static List<FormEdit> fencing() {
		return List.of(
				FormEdit.of(idOf(Literals.FENCE_DEVICE), "Fence Device", Dialog.VALUES, FormEdits::addFenceDevice)
						.choosing(NewFenceDevice::agents),
				addingIn(Node.class, Literals.FENCE_METHOD, "Method", FenceEdits::addMethod),
				addingIn(Node.class, Literals.UNFENCE, "Unfencing", (node, row) -> FenceEdits.addUnfence(node)),
				addingIn(Node.class, Literals.FENCE_CALL, "Call", (node, row) -> FenceEdits.addCall(row))
						.when((design, row) -> FormArea.of(row.orElseThrow()) == FormArea.FENCING));
	}

	private static EObject addFenceDevice(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain(entries.type() + (AgentNeeds.fencesThrough(entries.type(), "outlet")
				? " is switched together with a node's other PDUs." : " is tried after a node's other fence devices.")
				+ " For a password, enter \"secret NAME\".");
		NewFenceDevice device = new NewFenceDevice(design, entries.type());
		Map<String, String> values = new HashMap<>();
		// The device itself says what is missing.
		device.inputs().forEach(one -> values.put(one.label(),
				entries.optional(one.label(), one.suggested(), one.hint())));
		values.values().removeIf(String::isEmpty);
		return device.complete(values);
	}

	private static List<FormEdit> storage() {
		return List.of(
				FormEdit.of(idOf(Literals.PARTITION), "Partition", Dialog.VALUES, FormEdits::addPartition)
						.when((design, row) -> row.flatMap(FormEdits::diskOf).isPresent()),
				adding(Literals.DISK, "Disk", FormEdits::addDisk).named().asking("Size", new DiskSizeProperty()),
				adding(Literals.RAID_ARRAY, "RAID Array", StorageEdits::addArray));
	}

	/** Only the user knows its size. */
	private static Disk addDisk(Cluster design, Optional<EObject> row) {
		Disk disk = StorageEdits.addDisk(design, row);
		disk.setSize(null);
		return disk;
	}

	/** The disk or array that a row is, or is a partition of. */
	public static Optional<Block> diskOf(EObject row) {
		return row instanceof Partition ? diskOf(row.eContainer())
				: row instanceof Disk || row instanceof RaidArray ? Optional.of((Block) row) : Optional.empty();
	}

	private static EObject addPartition(Cluster design, Optional<EObject> row, Entries entries) {
		Block disk = row.flatMap(FormEdits::diskOf).orElseThrow();
		String name = ((Named) disk).getName();
		Optional<Partition> giving = StorageEdits.giving(disk);
		entries.explain(giving.map(one -> name + " is full. The space comes from the end of partition "
				+ one.getNumber() + ". On an installed cluster, shrinking that destroys its data.")
				.orElse("Adds a partition to " + name + ". Without a size, it takes all the free space."));
		String size = giving.isEmpty() ? entries.optional("Size", "", SIZE_HINT) : entries.text("Size", "", SIZE_HINT);
		entries.complete();
		return size.isEmpty() ? StorageEdits.addPartition(disk)
				: StorageEdits.addPartition(disk, SizeInput.ofStorage(size));
	}

	private static List<FormEdit> volumes() {
		return List.of(adding(Literals.VOLUME_GROUP, "Volume Group", VolumeEdits::addGroup),
				addingIn(VolumeGroup.class, Literals.LOGICAL_VOLUME, "Logical Volume",
						(group, row) -> VolumeEdits.addVolume((Cluster) group.eContainer(), row)).named()
						.asking("Size", FormFields.SIZE),
				addingIn(VolumeGroup.class, Literals.PHYSICAL_VOLUME, "Physical Volume",
						(group, row) -> VolumeEdits.addPhysicalVolume((Cluster) group.eContainer(), row)));
	}
}
