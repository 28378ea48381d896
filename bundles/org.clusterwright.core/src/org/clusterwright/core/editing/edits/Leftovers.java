package org.clusterwright.core.editing.edits;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Removes what only a removed guest, volume or service needed: its storage down to the disk, and its domain. */
final class Leftovers {
	private final Cluster design;
	private final Decisions decisions;
	private final Set<EObject> wasUsed;
	private final boolean isSuggested;
	private boolean hasTakenSinglePrimary;

	/** Call it before the removal. */
	Leftovers(EObject removed, Decisions decisions) {
		design = (Cluster) EcoreUtil.getRootContainer(removed);
		// A layer of storage is often removed to put something else in its place.
		isSuggested = !(removed instanceof VolumeGroup || removed instanceof PhysicalVolume);
		this.decisions = decisions;
		wasUsed = new HashSet<>(StorageGraph.of(Stacks.effective(design)).used());
		wasUsed.addAll(usedDomains());
	}

	/** Whether Add may have brought storage with an element of this kind. */
	static boolean follow(EObject removed) {
		return removed instanceof Guest || removed instanceof GuestDisk || removed instanceof Service
				|| removed instanceof ServiceResource || removed instanceof ResourceStatement
				|| removed instanceof VolumeGroup || removed instanceof PhysicalVolume;
	}

	private Set<EObject> usedDomains() {
		return design.getStatements().stream().flatMap(one -> one.eCrossReferences().stream())
				.filter(FailoverDomain.class::isInstance).collect(Collectors.toSet());
	}

	void remove() {
		List<EObject> unused = unusedStorage();
		if (!unused.isEmpty() && decisions.agrees("storage", "Nothing else uses "
				+ WordList.of(unused.stream().map(ElementNames::of).toList()) + ".", "Remove that storage too",
				"Keep the storage, with its data", isSuggested)) {
			for (; !unused.isEmpty(); unused = unusedStorage()) {
				unused.forEach(this::take);
			}
			Statements.first(design, Drbd.class).ifPresent(this::tidy);
		}
		new DiskPlacement(design, decisions).release();
		Set<EObject> needed = usedDomains();
		Statements.all(design, FailoverDomain.class).stream()
				.filter(domain -> wasUsed.contains(domain) && !needed.contains(domain)).forEach(this::take);
	}

	private List<EObject> unusedStorage() {
		EffectiveCluster cluster = Stacks.effective(design);
		StorageGraph graph = StorageGraph.of(cluster);
		return EcoreUtil2.getAllContentsOfType(design, EObject.class).stream().filter(wasUsed::contains)
				.filter(one -> !(one instanceof FailoverDomain) && !graph.isUsed(one) && !isFollowed(cluster, one))
				// A shared disk is somebody else's, and may also serve fencing or quorum.
				.filter(one -> !(one instanceof Disk disk && Settings.find(disk, "shared").isPresent())).toList();
	}

	/** A resource that names its device by a label is tied to its DRBD only by a constraint. */
	private static boolean isFollowed(EffectiveCluster cluster, EObject storage) {
		return storage instanceof DrbdResource replica && Stacks.resources(cluster).stream()
				.flatMap(graph -> graph.colocations().stream()).filter(tie -> !tie.dependent().isPromotable())
				.flatMap(tie -> tie.primary().primitives().stream())
				.anyMatch(agent -> agent.parameter("drbd_resource").equals(Optional.of(replica.getName())));
	}

	private void take(EObject element) {
		decisions.removes(ElementNames.of(element));
		wasUsed.remove(element);
		hasTakenSinglePrimary |= element instanceof DrbdResource replica
				&& Statements.first(replica, DualPrimary.class).isEmpty() && CibStatements.addsDefaults(design);
		if (element instanceof Partition partition) {
			offerSpace(partition, decisions);
		} else if (element instanceof LogicalVolume volume) {
			offerSpace(volume, unusedStorage(), decisions);
		}
		Removal.removeAlone(element, decisions);
	}

	/** FreeSpace puts a volume ahead of the one that has the rest of their group. */
	static void offerSpace(LogicalVolume going, List<EObject> alsoGoing, Decisions decisions) {
		if (going.getAmount() instanceof SizeAmount
				&& Reordering.neighbour(going, 1).orElse(null) instanceof LogicalVolume next
				&& next.getAmount() instanceof RestAmount && !alsoGoing.contains(next)
				&& decisions.agrees("space of " + next.getName(),
						"Volume " + next.getName() + " has the rest of the volume group.",
						"Let that volume take the freed space", "Leave the space free", true)) {
			next.setAmount(DesignFactory.eINSTANCE.createRestAmount());
			decisions.note("Apply removes no volume, so " + next.getName() + " cannot grow while the nodes have "
					+ going.getName() + ". Once its data is no longer needed, lvremove destroys it for good.");
		}
	}

	/** StorageEdits leaves a partition a size in MiB when it gives the rest of the disk to a new one. */
	static void offerSpace(Partition going, Decisions decisions) {
		if (going.getAmount() instanceof RestAmount && Reordering.neighbour(going, -1)
				.orElse(null) instanceof Partition before
				&& before.getAmount() instanceof SizeAmount amount && amount.getSize().bytes() > Size.GIB
				&& amount.getSize().text().endsWith("MiB")
				&& decisions.agrees("space", "Its space is right behind " + ElementNames.of(before) + ".",
						"Let that partition take the rest of the disk", "Leave the space free", true)) {
			before.setAmount(DesignFactory.eINSTANCE.createRestAmount());
		}
	}

	/** Takes back what the first resource did to the block, and what one with a single primary did to the others. */
	private void tidy(Drbd drbd) {
		List<DrbdResource> left = Statements.all(drbd, DrbdResource.class);
		if (hasTakenSinglePrimary && !left.isEmpty() && left.stream()
				.allMatch(one -> Statements.first(one, DualPrimary.class).isPresent())
				&& EcoreUtil2.getAllContentsOfType(design, GuestDisk.class).stream()
						.filter(disk -> disk.getResource() != null).count() < left.size()) {
			left.forEach(one -> one.getStatements().removeIf(DualPrimary.class::isInstance));
			Insertions.put(drbd, DesignFactory.eINSTANCE.createDualPrimary());
		}
		if (drbd.getStatements().isEmpty()) {
			EcoreUtil.remove(drbd);
		}
	}
}
