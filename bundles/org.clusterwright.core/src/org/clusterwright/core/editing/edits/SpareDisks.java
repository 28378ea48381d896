package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** A disk of the cluster is in every node, also in those that have no copy of the DRBD resources on it. */
record SpareDisks(Cluster cluster, Decisions decisions) {
	/** Asks whether a new node has the disks that it would not use. */
	void askFor(Node made) {
		EffectiveCluster effective = Stacks.effective(cluster);
		List<Disk> spare = Statements.all(cluster, Disk.class).stream()
				.filter(disk -> idleNodes(effective, disk).contains(made)).toList();
		List<String> needed = Statements.all(cluster, Disk.class).stream()
				.filter(disk -> !spare.contains(disk) && !hasNamesake(made, disk)).map(Disk::getName).toList();
		if (!needed.isEmpty()) {
			decisions.note("Like the other nodes, " + made.getName() + " needs the "
					+ (needed.size() == 1 ? "disk " : "disks ") + WordList.of(needed) + ".");
		}
		if (spare.isEmpty()) {
			return;
		}
		String names = WordList.of(spare.stream().map(Disk::getName).toList());
		if (decisions.agrees("disks", made.getName() + " would not use " + names + ", since it gets no DRBD copy.",
				"It has no " + (spare.size() == 1 ? "such disk" : "such disks"),
				"Give it the same as a spare, so that it can take over a copy later", false)) {
			spare.forEach(disk -> takeFrom(disk, List.of(made)));
		}
	}

	/** Says on which nodes a disk would go. Returns true if it is only taken from those that do not use it. */
	boolean removeOnlyIdle(Disk disk) {
		List<Node> nodes = Statements.all(cluster, Node.class);
		if (disk.eContainer() != cluster || nodes.size() < 2) {
			return false;
		}
		List<Node> idle = idleNodes(Stacks.effective(cluster), disk);
		if (idle.isEmpty()) {
			if (Statements.first(disk, Partition.class).isPresent()) {
				decisions.note("This removes " + disk.getName() + " from " + names(nodes) + ".");
			}
			return false;
		}
		boolean isOnlyIdle = decisions.agrees("nodes", names(nodes) + " each have this disk.",
				"Remove it only from " + names(idle) + ", where nothing uses it", "Remove it from all nodes", true);
		if (isOnlyIdle) {
			takeFrom(disk, idle);
		}
		return isOnlyIdle;
	}

	/** Gives the node that takes over a DRBD copy the disk for it, if it has none of that name. */
	void handOver(Node leaving, Node successor, List<String> devices) {
		EffectiveCluster effective = Stacks.effective(cluster);
		StorageLayout layout = effective.partitions().of(effective.node(leaving).orElseThrow());
		for (Disk disk : Statements.all(leaving, Disk.class)) {
			boolean isNeeded = devices.stream().flatMap(device -> layout.diskOf(device).stream())
					.anyMatch(planned -> planned.name().equals(disk.getName()));
			if (isNeeded && !hasNamesake(cluster, disk) && !hasNamesake(successor, disk)) {
				Parameters.unset(Insertions.put(successor, EcoreUtil.copy(disk)), "serial");
				decisions.changes(successor.getName() + " gets a disk " + disk.getName() + " for the copy");
			}
		}
	}

	/** The language cannot take a disk from a node, so each of the others gets it as its own. */
	private void takeFrom(Disk disk, List<Node> idle) {
		List<Node> keeping = Statements.all(cluster, Node.class).stream().filter(node -> !idle.contains(node)).toList();
		keeping.stream().skip(1).forEach(node -> Insertions.put(node, EcoreUtil.copy(disk)));
		// The first one gets the statement itself, and with it the user's comments.
		Insertions.put(keeping.getFirst(), disk);
		decisions.changes("disk " + disk.getName() + " stays in " + names(keeping)
				+ ", where it is edited for each node from now on. DRBD's files then name the same device for each");
	}

	/**
	 * None unless all that is on the disk is known to be DRBD. None either if a node has its own statement for the
	 * disk, since that takes from this one whatever it leaves out.
	 */
	private List<Node> idleNodes(EffectiveCluster effective, Disk disk) {
		StorageGraph graph = StorageGraph.of(effective);
		List<Partition> partitions = Statements.all(disk, Partition.class);
		List<Node> nodes = Statements.all(cluster, Node.class);
		if (graph.hasUnknownUses() || partitions.stream().anyMatch(SpareDisks::hasOwnPurpose)
				|| nodes.stream().anyMatch(node -> hasNamesake(node, disk))) {
			return List.of();
		}
		List<EObject> users = EcoreUtil2.eAllContentsAsList(cluster).stream().filter(one -> !partitions.contains(one)
				&& graph.below(one).stream().anyMatch(below -> EcoreUtil.isAncestor(disk, below))).toList();
		if (users.isEmpty() || !users.stream().allMatch(DrbdResource.class::isInstance)) {
			return List.of();
		}
		List<Node> idle = new ArrayList<>(nodes);
		for (ReplicatedResource resource : effective.replication().resources()) {
			if (users.contains(resource.design())) {
				resource.hosts().forEach(host -> idle.remove(host.node().design()));
			}
		}
		return idle.size() == nodes.size() ? List.of() : idle;
	}

	private static boolean hasOwnPurpose(Partition partition) {
		return partition.getMountPoint() != null || partition.getFileSystem() != null || partition.isSwap()
				|| partition.isBoot() || !partition.getStatements().isEmpty();
	}

	private static boolean hasNamesake(Block block, Disk disk) {
		return Statements.all(block, Disk.class).stream()
				.anyMatch(other -> Objects.equals(other.getName(), disk.getName()));
	}

	private static String names(List<Node> nodes) {
		return WordList.of(nodes.stream().map(Node::getName).toList());
	}
}
