package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Gfs2;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.edit.ConfigReferences;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Takes an element out of a design, with all that cannot stand without it: the volume group on a DRBD resource, the guest on its volume. What only refers to it
 * loses the reference. Refused where something else would silently work otherwise then.
 */
public final class Removal {
	/** An element by its name, which it has only as long as it is where it was. */
	private record Told(String name, EObject element, List<EObject> owners) {
		Told(EObject element, String addition) {
			this(ElementNames.of(element) + addition, element, ownersOf(element));
		}
	}

	/** Statements that say nothing without what they refer to. */
	private static final Set<EReference> WHOLE = Set.of(Literals.DOMAIN_MEMBER__NODE, Literals.GUEST_DISK__VOLUME, Literals.GUEST_DISK__RESOURCE, Literals.GUEST_NIC__BRIDGE, Literals.NODE_ADDRESS__NETWORK,
			Literals.FENCE_CALL__DEVICE, Literals.VM_SERVICE__GUEST, Literals.DRBD_PEER__NODE, Literals.PHYSICAL_VOLUME__RESOURCE, Literals.DRBD_RESOURCE__HOSTS, Literals.DISK__TARGET);
	private static final Set<EReference> DOMAINS = Set.of(Literals.SERVICE__DOMAIN, Literals.VM_SERVICE__DOMAIN);
	/** Parts without which the whole is nothing, once the last is gone. */
	private static final Set<EReference> LAST = Set.of(Literals.FENCE_CALL__DEVICE, Literals.GUEST_DISK__VOLUME, Literals.GUEST_DISK__RESOURCE, Literals.PHYSICAL_VOLUME__RESOURCE, Literals.DOMAIN_MEMBER__NODE);

	private final EObject asked;
	private final Set<EObject> taken = Collections.newSetFromMap(new IdentityHashMap<>());
	private final List<Told> gone = new ArrayList<>();
	private final List<Told> changed = new ArrayList<>();
	private final List<String> renamed = new ArrayList<>();

	private final NamedUses uses;

	private Removal(EObject asked, Decisions decisions) {
		this.asked = asked;
		uses = new NamedUses(this, decisions);
	}

	/** Removes an element from a model that is being edited. */
	public static void remove(EObject element) {
		new Removal(element, new Decisions(Map.of())).run();
	}

	/** As {@link #remove(EObject)}, but asks what becomes of its users, and tells what goes or changes with it. */
	public static void remove(EObject element, Decisions decisions) {
		Cluster cluster = (Cluster) EcoreUtil.getRootContainer(element);
		if (element instanceof Disk disk && new SpareDisks(cluster, decisions).removeOnlyIdle(disk)) {
			return;
		}
		Optional<Leftovers> leftovers = Optional.of(element).filter(Leftovers::follow).map(whole -> new Leftovers(whole, decisions));
		Optional<IdleLinks> links = Optional.of(element).filter(IdleLinks::follow).map(link -> new IdleLinks(link, decisions));
		removeAfterHandover(element, cluster, decisions);
		leftovers.ifPresent(Leftovers::remove);
		links.ifPresent(IdleLinks::remove);
	}

	/** Asks what becomes of an element's users, and removes it. What it lay on stays. */
	static void removeAfterHandover(EObject element, Cluster cluster, Decisions decisions) {
		ConfigReferences configured = new ConfigReferences(cluster);
		EObject asked = ServiceList.promoter(element).map(EObject.class::cast).orElse(element);
		new Handover(cluster, decisions).from(asked);
		remove(asked, cluster, decisions, configured);
	}

	/** For an element that nothing uses. */
	static void removeAlone(EObject element, Decisions decisions) {
		if (EcoreUtil.getRootContainer(element) instanceof Cluster cluster) {
			remove(element, cluster, decisions, new ConfigReferences(cluster));
		}
	}

	private static void remove(EObject element, Cluster cluster, Decisions decisions, ConfigReferences configured) {
		Removal removal = new Removal(element, decisions);
		removal.refuseNetwork();
		if (element instanceof FenceDevice || element instanceof FenceMethod || element instanceof FenceCall || element instanceof Pdu) {
			new FenceDelays(cluster, decisions).keepThrough(removal::takeAsked);
		} else {
			removal.takeAsked();
		}
		removal.tell(decisions);
		if (element instanceof Node node) {
			new NodeCount(cluster, decisions).follow(node.getVotes() == null ? -1 : -node.getVotes());
			new DiskPlacement(cluster, decisions).release();
		}
		configured.removeOrphans().forEach(decisions::removes);
		// Without a resource, these two would only surprise the next one.
		Statements.first(cluster, Drbd.class).filter(drbd -> removal.taken.stream().anyMatch(DrbdResource.class::isInstance)
				&& Statements.first(drbd, DrbdResource.class).isEmpty()).ifPresent(drbd -> {
					DrbdEdits.endDualPrimary(drbd);
					Parameters.unset(drbd, "leave-out");
				});
	}

	/** Whether neither an element nor anything around it is being removed. */
	boolean stays(EObject element) {
		return !taken.contains(element) && ownersOf(element).stream().noneMatch(taken::contains);
	}

	void changes(EObject element, String how) {
		changed.add(new Told(element, how));
	}

	private void refuseNetwork() {
		if (asked instanceof Network) {
			refuse();
		}
	}

	private void run() {
		ConfigReferences references = new ConfigReferences(asked);
		refuse();
		takeAsked();
		references.removeOrphans();
	}

	private void takeAsked() {
		EObject owner = asked.eContainer();
		take(asked);
		if (owner instanceof Bonds bonds && bonds.getBonds().isEmpty()) {
			EcoreUtil.remove(bonds);
		} else if ((owner instanceof FenceMethod || owner instanceof Unfence) && ((Block) owner).getStatements().isEmpty()) {
			take(owner);
		}
	}

	private void tell(Decisions decisions) {
		// What is a part of something that goes need not be told.
		gone.stream().filter(g -> g.owners().stream().noneMatch(taken::contains)).map(Told::name).forEach(decisions::removes);
		Stream<String> left = changed.stream().filter(c -> !taken.contains(c.element()) && c.owners().stream().noneMatch(taken::contains)).map(Told::name).distinct();
		Stream.concat(left, renamed.stream()).forEach(decisions::changes);
	}

	private void refuse() {
		switch (asked) {
			case FailoverDomain domain -> {
				List<String> users = IncomingReferences.to(Set.of(domain)).stream().map(u -> ElementNames.of(u.from())).toList();
				if (!users.isEmpty()) {
					throw new RefusedEdit(domain.getName() + " is still used by: " + String.join(", ", users) + ". Assign another failover domain first; a service without one can run on any node.");
				}
			}
			case ResourceDefinition definition -> {
				List<String> users = named(definition, definition.getType(), definition.getName()).map(ElementNames::of).toList();
				if (!users.isEmpty()) {
					throw new RefusedEdit("Still in use: " + String.join(", ", users) + ". Remove it there first.");
				}
			}
			case Network network -> refuse(network, Stacks.effective((Cluster) network.eContainer()));
			default -> {
				// Nothing else changes its meaning without this.
			}
		}
	}

	private static void refuse(Network network, EffectiveCluster cluster) {
		if (cluster.networks().clusterNetwork().map(EffectiveNetwork::design).filter(n -> n == network).isPresent()) {
			throw new RefusedEdit(network.getName() + " carries the cluster traffic. Give another network the cluster role first.");
		}
		if (!cluster.replication().resources().isEmpty() && cluster.networks().replicationNetwork().map(EffectiveNetwork::design).filter(n -> n == network).isPresent()) {
			throw new RefusedEdit("DRBD replicates over " + network.getName() + ". Give another network the replication role first.");
		}
		for (ReplicatedResource resource : cluster.replication().resources()) {
			if (new ReplicationNetworks(cluster).of(resource).stream().anyMatch(n -> n.design() == network)) {
				throw new RefusedEdit("DRBD resource " + resource.name().value() + " replicates over " + network.getName() + ". Change the addresses of its hosts first.");
			}
		}
	}

	void take(EObject element) {
		if (ownersOf(element).stream().anyMatch(taken::contains) || !taken.add(element)) {
			return;
		}
		if (element != asked) {
			boolean before = element instanceof ServiceResource r && Statements.first(r, ServiceResource.class).isPresent();
			gone.add(new Told(element, before ? " and its nested resources" : ""));
		}
		Set<EObject> parts = new LinkedHashSet<>(List.of(element));
		element.eAllContents().forEachRemaining(parts::add);
		for (IncomingReferences.Use use : IncomingReferences.to(parts)) {
			if (!taken.contains(use.from()) && ownersOf(use.from()).stream().noneMatch(taken::contains)) {
				follow(use);
			}
		}
		parts.forEach(uses::follow);
		parts.forEach(this::takeUsers);
		PartitionNumbers numbers = PartitionNumbers.of(element);
		EcoreUtil.remove(element);
		if (numbers != null) {
			numbers.settle().forEach((old, next) -> renamed.add(old + " becomes " + next));
		}
	}

	private static List<EObject> ownersOf(EObject element) {
		List<EObject> owners = new ArrayList<>();
		for (EObject owner = element.eContainer(); owner != null; owner = owner.eContainer()) {
			owners.add(owner);
		}
		return owners;
	}

	private void follow(IncomingReferences.Use use) {
		boolean addressed = use.feature() == Literals.FENCE_DEVICE__PDU && Settings.text((FenceDevice) use.from(), Stacks.fenceWords(use.from()).address())
				.filter(own -> !own.value().equals(String.valueOf(((Pdu) use.to()).getAddress()))).isEmpty();
		// A restricted domain says where its services may run at all.
		boolean confined = DOMAINS.contains(use.feature()) && ((FailoverDomain) use.to()).isRestricted();
		if (WHOLE.contains(use.feature()) || addressed || confined) {
			take(LAST.contains(use.feature()) && isLast(use.from()) ? use.from().eContainer() : use.from());
		} else {
			changed.add(new Told(use.from(), ""));
			use.drop();
		}
	}

	private static boolean isLast(EObject part) {
		return part.eContainer().eContents().stream().filter(p -> p.eClass() == part.eClass()).count() == 1;
	}

	/** Those who mean an element by a name or a device, or need it without saying so. */
	private void takeUsers(EObject element) {
		switch (element) {
			case Node node -> Stacks.effective((Cluster) node.eContainer()).replication().resources().stream()
					.filter(r -> r.hosts().stream().anyMatch(h -> h.node().design() == node)).toList().forEach(r -> take(r.design()));
			case ResourceDefinition definition -> named(definition, definition.getType(), definition.getName()).toList().forEach(use -> {
				NamedUses.keepNested((ServiceResource) use, List.of());
				take(use);
			});
			case Guest guest -> GuestServices.runner(Stacks.effective((Cluster) guest.eContainer()), guest).filter(ResourceStatement.class::isInstance).ifPresent(this::take);
			case Gfs2 gfs2 -> named(gfs2, "clusterfs", gfs2.getName()).toList().forEach(this::take);
			case Disk disk when !isOverridden(disk) -> takeUsers(disk, Stream.concat(Stream.of(new DeviceReferences(disk).device()), partitions(disk)));
			case RaidArray array -> takeUsers(array, Stream.concat(Stream.of(new DeviceReferences(array).device()), partitions(array)));
			case Partition partition when taken.contains(partition) -> {
				Block disk = (Block) partition.eContainer();
				if (partition.getKind() == PartitionKind.EXTENDED) {
					PartitionNumbers.logical(disk).reversed().forEach(this::take);
				}
				if (partition.getNumber() != null) {
					takeUsers(disk, Stream.of(new DeviceReferences(disk).device(partition.getNumber())));
				}
			}
			default -> {
				// References say all.
			}
		}
	}

	private static Stream<String> partitions(Block disk) {
		return Statements.all(disk, Partition.class).stream().filter(p -> p.getNumber() != null).map(p -> new DeviceReferences(disk).device(p.getNumber()));
	}

	/** Whether a disk is one node's own, so that the node has the cluster's of that name without it. */
	private static boolean isOverridden(Disk disk) {
		return disk.eContainer() instanceof Node node && Statements.all((Cluster) node.eContainer(), Disk.class).stream().anyMatch(d -> d.getName() != null && d.getName().equals(disk.getName()));
	}

	private void takeUsers(Block disk, Stream<String> devices) {
		Set<String> vanished = devices.collect(Collectors.toCollection(HashSet::new));
		for (EObject user : new DeviceReferences(disk).of(vanished)) {
			switch (user) {
				case DrbdPeer peer -> take(peer.eContainer());
				case DrbdVolume volume -> take(volume.eContainer());
				case RaidArray array -> {
					array.getMembers().removeIf(m -> vanished.contains(DeviceReferences.bare(m)));
					if (array.getMembers().size() < 2) {
						take(array);
					} else {
						changed.add(new Told(array, ""));
					}
				}
				case DrbdResource resource -> take(resource);
				default -> take(isLast(user) ? user.eContainer() : user);
			}
		}
	}

	/** The resources that services start by a type and a name. */
	private static Stream<EObject> named(EObject anywhere, String type, String name) {
		List<EObject> all = new ArrayList<>();
		EcoreUtil.getRootContainer(anywhere).eAllContents().forEachRemaining(all::add);
		return all.stream().filter(e -> e instanceof ServiceResource r && type != null && type.equals(r.getType()) && name != null && name.equals(r.getName()));
	}
}
