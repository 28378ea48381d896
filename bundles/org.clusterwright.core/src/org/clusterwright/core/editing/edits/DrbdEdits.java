package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.UsesByValue;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** New DRBD resources. */
public final class DrbdEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private DrbdEdits() {
	}

	/** The drbd statement of a design, made behind the disks where there is none. */
	public static Drbd drbd(Cluster cluster) {
		return Statements.first(cluster, Drbd.class)
				.orElseGet(() -> Insertions.put(cluster, MAKE.createDrbd()));
	}

	/** Adds a resource with the next name; with more than two nodes it is between the first two. */
	public static DrbdResource add(Cluster cluster, String free, Optional<EObject> beside) {
		List<Node> nodes = Statements.all(cluster, Node.class);
		if (nodes.size() < 2) {
			throw new RefusedEdit("A DRBD resource needs two nodes. Add another node on the Nodes & Networks page first.");
		}
		Drbd drbd = drbd(cluster);
		List<DrbdResource> there = Statements.all(drbd, DrbdResource.class);
		DrbdResource resource = MAKE.createDrbdResource();
		var taken = NextFree.names(cluster, DesignPackage.Literals.DRBD_RESOURCE);
		resource.setName(there.isEmpty() ? "r0" : NextFree.name(String.valueOf(there.get(there.size() - 1).getName()), taken));
		resource.setDisk(free.replaceFirst("^/dev/", ""));
		new NextFree(cluster).number(resource);
		if (nodes.size() > 2) {
			resource.getHosts().addAll(nodes.subList(0, 2));
		}
		there.reversed().stream().limit(1).forEach(last -> protectLike(resource, last, drbd));
		if (!there.isEmpty() && Statements.first(cluster, Network.class).isEmpty()) {
			replicateLike(resource, there.getLast());
		}
		return Insertions.put(drbd, beside, resource);
	}

	/** Without networks, only the other resources show which addresses DRBD replicates over. */
	private static void replicateLike(DrbdResource resource, DrbdResource other) {
		for (DrbdPeer known : Statements.all(other, DrbdPeer.class)) {
			Optional<String> address = Settings.text(known, "address").map(Effective::value);
			if (address.isPresent() && (resource.getHosts().isEmpty() || resource.getHosts().contains(known.getNode()))) {
				DrbdPeer peer = Insertions.put(resource, MAKE.createDrbdPeer());
				peer.setNode(known.getNode());
				Parameters.set(peer, "address", address.get());
			}
		}
	}

	/** An import leaves the common defaults out, and states protocol and fencing in each resource. */
	private static void protectLike(DrbdResource resource, DrbdResource other, Drbd drbd) {
		for (Setting setting : Settings.find(drbd, "leave-out").isEmpty() ? List.<Setting>of() : EcoreUtil2.getAllContentsOfType(other, Setting.class)) {
			if (String.valueOf(setting.getKey()).matches("protocol|fencing|(un)?fence-peer|after-resync-target|quorum|on-no-quorum")) {
				Insertions.put(setting.eContainer() instanceof Section section ? Parameters.section(resource, section.getName()) : resource, EcoreUtil.copy(setting));
			}
		}
	}

	/** Adds a resource on this very partition, for a service to promote on one node. */
	public static DrbdResource addResource(Partition partition, String name) {
		DrbdResource replica = addResource((Cluster) EcoreUtil.getRootContainer(partition), device(partition), name);
		endDualPrimary(replica);
		return replica;
	}

	/** It is dual-primary if all resources are. */
	static DrbdResource addResource(Cluster cluster, String device, String name) {
		String unused = NextFree.unused(cluster, DesignPackage.Literals.DRBD_RESOURCE, name);
		DrbdResource replica = add(cluster, device, Optional.empty());
		replica.setName(unused);
		return replica;
	}

	static String device(Partition partition) {
		EffectiveCluster effective = Stacks.effective((Cluster) EcoreUtil.getRootContainer(partition));
		return StorageFacts.planned(effective, partition.eContainer())
				.flatMap(disk -> StorageFacts.partition(effective, partition).map(disk::plainDevice))
				.orElseThrow(() -> new RefusedEdit("Disk: " + ((Named) partition.eContainer()).getName()
				+ " cannot be partitioned."));
	}

	/** Whether a disk of all nodes has no partitions and no other use. */
	public static boolean isBlank(Disk disk) {
		Cluster cluster = (Cluster) disk.eContainer();
		// The first disk may be the system's, whose partitions the design does not list.
		return (disk.getLabel() != null || disk != Statements.all(cluster, Disk.class).getFirst()) && Statements.first(disk, Partition.class).isEmpty() && UsesByValue.of(disk).isEmpty()
				&& new DeviceReferences(disk).of(Set.of(new DeviceReferences(disk).device())).isEmpty()
				&& StorageFacts.planned(Stacks.effective(cluster), disk).filter(planned -> !planned.shared().value()).isPresent();
	}

	/** The resources that nothing lies on, mounts or promotes. */
	static List<DrbdResource> unused(EffectiveCluster cluster) {
		Set<EObject> used = StorageGraph.of(cluster).used();
		return cluster.replication().resources().stream().map(ReplicatedResource::design).filter(r -> !used.contains(r) && UsesByValue.of(r).isEmpty()).toList();
	}

	/** Turns dual-primary off for the drbd block or for one resource. The other resources keep it. */
	public static void endDualPrimary(EObject owner) {
		if (owner instanceof Block block) {
			Statements.first(block, DualPrimary.class).ifPresent(EcoreUtil::remove);
		}
		if (owner instanceof DrbdResource && owner.eContainer() instanceof Drbd drbd) {
			Statements.first(drbd, DualPrimary.class).ifPresent(common -> {
				Statements.all(drbd, DrbdResource.class).stream().filter(r -> r != owner && Statements.first(r, DualPrimary.class).isEmpty())
						.forEach(r -> Insertions.put(r, MAKE.createDualPrimary()));
				EcoreUtil.remove(common);
			});
		}
	}
}
