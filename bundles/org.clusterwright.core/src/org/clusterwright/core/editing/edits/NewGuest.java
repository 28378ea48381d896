package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.StateDisks;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.common.util.ECollections;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Adds a guest with all that it needs: its disk, a NIC, and the service that starts and recovers it. */
public final class NewGuest {
	private static final String IMAGE = "An image file in ";

	private final Cluster design;
	private final EffectiveCluster cluster;
	private final Optional<EObject> row;
	private final Optional<EffectiveGuest> like;
	private Optional<Size> newDisk = Optional.empty();
	private boolean isNew;
	private boolean isForState;

	/** @param row the storage for its disk, or the guest whose settings it gets instead of the last one's */
	public NewGuest(Cluster design, Optional<EObject> row) {
		this.design = design;
		this.row = row;
		cluster = Stacks.effective(design);
		like = cluster.guests().described().stream()
				.reduce((one, next) -> row.filter(one.design()::equals).isPresent() ? one : next);
	}

	/**
	 * The names of the nodes. The first is the one that the selected volume group prefers. Otherwise it has the fewest
	 * guests, of those that have the disks of the others.
	 */
	public List<String> nodes() {
		Node preferred = VolumeEdits.groupOf(row).map(VolumeGroup::getPrefers).orElse(null);
		List<EffectiveNode> homes = cluster.services().all().stream().filter(EffectiveService::isVm)
				.flatMap(service -> service.preferred().stream()).toList();
		return cluster.nodes().stream()
				.sorted(Comparator.<EffectiveNode, Boolean>comparing(node -> node.design() != preferred)
						.thenComparing(node -> like.filter(other -> other.nodes().contains(node)).isEmpty())
						.thenComparing(node -> Collections.frequency(homes, node)))
				.map(node -> node.name().value()).toList();
	}

	/** Where the disk of a guest that prefers this node can be. Free space is first, then room in its group. */
	public List<String> places(String node) {
		return List.copyOf(sources(node(node)).keySet());
	}

	/** Sets the size of the disk that each node gets, if the chosen place is a new one. */
	public void setNewDisk(Size size) {
		newDisk = Optional.of(size);
	}

	private EffectiveNode node(String name) {
		return cluster.nodes().stream().filter(one -> one.name().value().equals(name)).findFirst()
				.orElseThrow(() -> new RefusedEdit("Add a node on the Nodes & Networks page first."));
	}

	private Map<String, BiConsumer<Guest, Size>> sources(EffectiveNode node) {
		SequencedMap<String, BiConsumer<Guest, Size>> sources = new LinkedHashMap<>();
		imageHolders(node).forEach(other -> sources.putIfAbsent(
				IMAGE + cluster.guests().images(other.design()).value(),
				(guest, size) -> addImage(guest, size, other)));
		FreeSpace space = new FreeSpace(cluster, newDisk, row);
		space.inGroups(group -> suits(group, node)).forEach((place, source) -> sources.put(place,
				(guest, size) -> attach(guest, source.add(storageName(guest), Optional.of(size)))));
		for (Named storage : GuestEdits.unusedStorage(design)) {
			sources.put(space.unused(storage), (guest, _) -> attach(guest,
					storage instanceof DrbdResource replica ? migrateLikeOthers(replica) : storage));
		}
		space.inFullGroups(group -> suits(group, node)).forEach((place, source) -> sources.put(place,
				(guest, size) -> attach(guest, source.add(storageName(guest), Optional.of(size)))));
		space.replicated().forEach((place, source) -> sources.put(place, (guest, size) -> attach(guest,
				share((DrbdResource) source.add(storageName(guest), Optional.of(size)), node))));
		return space.sorted(sources);
	}

	/** The guests beside whose images a disk can be. A file system that normally is on this node comes first. */
	private List<EffectiveGuest> imageHolders(EffectiveNode node) {
		DataPlaces places = DataPlaces.of(cluster);
		List<EffectiveGuest> holders = new ArrayList<>(like.stream().toList());
		// All images of a guest are in one directory, so only a new one has a choice.
		cluster.guests().described().stream().filter(other -> isNew && !places.storesOf(other).isEmpty())
				.forEach(holders::add);
		holders.removeIf(other -> other.images().isEmpty());
		holders.sort(Comparator.comparing(other -> places.storesOf(other).stream()
				.flatMap(store -> places.servicesOf(store).stream())
				.noneMatch(service -> service.preferred().filter(node::equals).isPresent())));
		return holders;
	}

	private static void addImage(Guest guest, Size size, EffectiveGuest beside) {
		Parameters.set(guest, "image", Stream.concat(Settings.list(guest, "image").stream().map(Effective::value),
				Stream.of(size.text())).map(Parameters::text).toList());
		Settings.text(beside.design(), "images-in").ifPresentOrElse(
				directory -> Parameters.set(guest, "images-in", directory.value()),
				() -> Parameters.unset(guest, "images-in"));
	}

	private String storageName(Guest guest) {
		return isForState ? StateDisks.nameFor(guest) : guest.getName().replaceAll("[^\\w-]", "_");
	}

	/** A group on DRBD holds the guests of one node, or GFS2, so that a split brain has one side to discard. */
	private boolean suits(EffectiveVolumeGroup group, EffectiveNode node) {
		Node preferred = group.design().getPrefers();
		return group.clustered().value() && group.nodes().contains(node)
				&& (preferred == null || preferred == node.design())
				&& (group.physicalVolumes().stream().noneMatch(EffectivePhysicalVolume::isOnDrbd)
						|| group.volumes().stream().allMatch(volume -> volume.gfs2().isEmpty()));
	}

	/** The guest migrates live if the others do. rgmanager cannot promote DRBD for a guest, so there it always does. */
	private DrbdResource migrateLikeOthers(DrbdResource replica) {
		if (Stacks.resources(cluster).isEmpty() || like.stream().flatMap(other -> other.replicas().stream())
				.anyMatch(cluster.replication()::isDualPrimary)) {
			SharedStorage.allowTwoPrimaries(replica);
		}
		return replica;
	}

	private DrbdResource share(DrbdResource replica, EffectiveNode node) {
		List<ReplicatedResource> others = like.map(EffectiveGuest::replicas).orElse(List.of());
		others.stream().filter(other -> other.isOn(node)).findFirst()
				.ifPresent(other -> ECollections.setEList(replica.getHosts(), other.design().getHosts()));
		SharedStorage.keepOn(replica, node.design());
		return migrateLikeOthers(replica);
	}

	private void attach(Guest guest, Named storage) {
		GuestDisk disk = Insertions.put(guest, DesignFactory.eINSTANCE.createGuestDisk());
		disk.setState(isForState);
		disk.eSet(storage instanceof DrbdResource ? Literals.GUEST_DISK__RESOURCE : Literals.GUEST_DISK__VOLUME,
				storage);
		if (storage.eContainer() instanceof VolumeGroup group
				&& cluster.volumes().of(group).filter(one -> one.clustered().value()).isPresent()) {
			SharedStorage.share(group);
		}
	}

	/** Adds the guest alone, so that its name and size can be set before {@link #complete}. */
	public Guest begin() {
		isNew = true;
		Guest guest = DesignFactory.eINSTANCE.createGuest();
		Set<String> names = NextFree.names(design, Literals.GUEST);
		// A renamed guest's storage keeps its name.
		Stream.of(Literals.DRBD_RESOURCE, Literals.LOGICAL_VOLUME)
				.forEach(kind -> names.addAll(NextFree.names(design, kind)));
		guest.setName(cluster.guests().all().stream().map(other -> other.name().value())
				.filter(name -> name.matches("vm[0-9]+")).reduce((_, next) -> next)
				.map(last -> NextFree.name(last, names)).orElseGet(() -> NextFree.first("vm", names)));
		// Raw XML and options may hold the other guest's disks and addresses.
		like.stream().flatMap(other -> other.design().getStatements().stream())
				.filter(one -> one instanceof GuestNic || one instanceof Setting setting
						&& !String.valueOf(setting.getKey())
								.matches("uuid|vnc-port|image|image-name|autostart|description|title"))
				.forEach(one -> guest.getStatements().add(EcoreUtil.copy(one)));
		Statements.all(guest, GuestNic.class).forEach(nic -> nic.setMac(null));
		Insertions.put(design, guest);
		if (Statements.first(guest, GuestNic.class).isEmpty() && !NextFree.names(design, Literals.BRIDGE).isEmpty()) {
			GuestEdits.addNic(guest, Optional.empty());
		}
		return guest;
	}

	/** Where a guest can be connected in a design without bridges. The clients' network is first. */
	public List<String> networksToBridge() {
		return !NextFree.names(design, Literals.BRIDGE).isEmpty() || !CibStatements.addsDefaults(design) ? List.of()
				: cluster.networks().all().stream().filter(network -> !NetworkOwner.isExternal(network.design()))
						.sorted(Comparator.comparing(network -> cluster.networks().gateways(network).isEmpty()))
						.map(network -> network.name().value()).toList();
	}

	/** Gives a network its bridge, and the guest a NIC on that. */
	public void connect(Guest guest, String network) {
		Bridge bridge = DesignFactory.eINSTANCE.createBridge();
		bridge.setName("vbr0");
		((Network) ReferenceCandidates.find(design, Literals.NETWORK, network).orElseThrow()).setBridge(bridge);
		GuestEdits.addNic(guest, Optional.empty());
	}

	/** @param place one of {@link #places} */
	public Guest complete(Guest guest, String node, String place, Size size) {
		addDisk(guest, node, place, size);
		keepApart(guest);
		// The failover domain says it from here on.
		guest.setPrefers(node(node).design());
		GuestServices.add(guest);
		guest.setPrefers(null);
		if (StateDisks.lacks(guest) && !StateDisks.add(guest)) {
			NewGuest rest = new NewGuest(design, Optional.of(guest));
			rest.statePlaces(node).stream().filter(FreeSpace::isFree).findFirst()
					.ifPresent(free -> rest.addStateDisk(guest, node, free));
		}
		return guest;
	}

	/** Those {@link #places} that make new storage of any size. */
	public List<String> statePlaces(String node) {
		return places(node).stream().filter(place -> !place.startsWith(IMAGE) && !place.startsWith(FreeSpace.UNUSED))
				.toList();
	}

	/** Gives a guest storage for its UEFI variables and its TPM. */
	public GuestDisk addStateDisk(Guest guest, String node, String place) {
		isForState = true;
		addDisk(guest, node, place, StateDisks.SIZE);
		return Statements.all(guest, GuestDisk.class).stream().filter(GuestDisk::isState).toList().getLast();
	}

	/** A guest that once had this name has kept the images that are named after it. */
	private void keepApart(Guest guest) {
		Set<String> images = cluster.guests().all().stream().filter(other -> other.design() != guest)
				.map(other -> cluster.guests().imageName(other.design()).value()).collect(Collectors.toSet());
		if (images.contains(guest.getName()) && Settings.find(guest, "image").isPresent()) {
			Parameters.set(guest, "image-name", NextFree.first(guest.getName() + "-", images));
		}
	}

	/** Gives a guest another disk, with its storage. */
	public void addDisk(Guest guest, String node, String place, Size size) {
		FreeSpace.chosen(sources(node(node)), place).accept(guest, size);
		GuestServices.vm(guest).filter(_ -> !CibStatements.addsDefaults(design))
				.ifPresent(vm -> Parameters.set(vm, CibStatements.PROMOTE_TOGETHER, "yes"));
	}
}
