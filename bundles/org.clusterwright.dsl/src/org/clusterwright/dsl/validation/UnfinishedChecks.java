package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Halves of things: what is described, but that nothing runs or uses. */
public class UnfinishedChecks extends DslChecks {
	@Check
	public void guestsHaveServices(Cluster design) {
		for (Guest guest : GuestServices.areKnown(design) ? Statements.all(design, Guest.class) : List.<Guest>of()) {
			// With autostart, libvirt runs it outside the cluster on purpose.
			if (GuestServices.runner(effective(design), guest).isEmpty()
					&& Settings.flag(guest, "autostart").filter(Effective::value).isEmpty()) {
				report(Code.GUEST_WITHOUT_SERVICE, guest, Literals.NAMED__NAME, guest.getName());
			}
		}
	}

	@Check
	public void disksAreUsed(Cluster design) {
		List<Disk> disks = Statements.all(design, Disk.class);
		if (disks.isEmpty() || !GuestServices.areKnown(design) || effective(design).services().all().isEmpty()) {
			return;
		}
		StorageGraph graph = StorageGraph.of(effective(design));
		// A pool or an array finds its own disks.
		boolean isOpen = graph.hasUnknownUses() || effective(design).stack().agentNeeds(effective(design)).stream()
				.anyMatch(agent -> agent.has("is", "volume") && agent.paths("uses").isEmpty()
						&& !agent.type().startsWith("LVM"));
		for (Disk disk : isOpen ? List.<Disk>of() : disks) {
			// The first may be the system's, and a quorum disk is found by its label.
			boolean mayBeUsed = Statements.first(disk, Partition.class).isEmpty() && disk == disks.getFirst()
					|| Settings.find(disk, "shared").isPresent() && effective(design).quorum().disk().isPresent();
			if (!mayBeUsed && Stream.concat(Stream.of(design), Statements.all(design, Node.class).stream())
					.flatMap(owner -> Statements.all(owner, Disk.class).stream())
					.filter(same -> Objects.equals(same.getName(), disk.getName()))
					.noneMatch(one -> isUsed(graph, one))) {
				report(Code.DISK_UNUSED, disk, Literals.NAMED__NAME, disk.getName());
			}
		}
	}

	private static boolean isUsed(StorageGraph graph, Disk disk) {
		List<Partition> partitions = Statements.all(disk, Partition.class);
		return partitions.isEmpty() ? graph.isUsed(disk) : partitions.stream().anyMatch(graph::isUsed);
	}
}
