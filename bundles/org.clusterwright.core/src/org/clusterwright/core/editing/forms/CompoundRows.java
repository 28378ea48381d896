package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.util.OnChangeEvictingCache;

/** A guest and a volume are several statements, and one row: that of the {@code guest}, and that of the mount. */
public final class CompoundRows {
	private CompoundRows() {
	}

	/** The element whose row stands for this one. */
	public static EObject rowOf(EObject element) {
		if (element instanceof VmService vm && vm.getGuest() != null && !vm.getGuest().eIsProxy()
				&& GuestServices.vm(vm.getGuest()).orElse(null) == vm) {
			return vm.getGuest();
		}
		// A promotion with parameters of its own keeps its row, so that they can be changed.
		return element instanceof ServiceResource resource && Statements.first(resource, Setting.class).isEmpty()
				? element.eContents().stream().filter(child -> ServiceList.promoter(child).isPresent()).findFirst()
						.orElse(element) : element;
	}

	/** The outermost statements that a row stands for. */
	public static List<EObject> parts(EObject row) {
		if (row instanceof Guest guest) {
			return Stream.<EObject>concat(Stream.of(row), GuestServices.vm(guest).stream()).toList();
		}
		return List.of(row.eContainer() instanceof ServiceResource outer && rowOf(outer) == row ? outer : row);
	}

	/** Whether it is a file system that a service mounts. */
	public static boolean isVolume(EObject row) {
		return row instanceof ServiceResource resource && "fs".equals(resource.getType());
	}

	/** What the user calls a row. */
	public static String title(EObject row) {
		return isVolume(row) ? "volume " + ((Named) namesake(row)).getName() + Settings.text((Block) row, "mountpoint")
				.map(point -> " at " + point.value()).orElse("") : ElementNames.of(row);
	}

	/** The element that has a row's name: for a volume, its DRBD resource or logical volume. */
	public static EObject namesake(EObject row) {
		return !isVolume(row) ? row : storage(row).filter(one -> one instanceof DrbdResource replica
				&& Statements.all(replica, DrbdVolume.class).size() < 2 || one instanceof LogicalVolume).orElse(row);
	}

	/** The element whose size decides that of a volume, a guest's disk, or a guest with one disk. */
	static Optional<EObject> sized(EObject row) {
		if (row instanceof Guest guest) {
			return only(Statements.all(guest, GuestDisk.class).stream().filter(disk -> !disk.isState()).toList())
					.flatMap(CompoundRows::sized);
		} else if (!isVolume(row) && !(row instanceof GuestDisk)) {
			return Optional.of(row).filter(one -> one instanceof LogicalVolume || one instanceof Partition
					|| one instanceof Disk);
		}
		return storage(row).flatMap(one -> one instanceof DrbdResource ? storage(one) : Optional.of(one))
				.map(one -> one instanceof Partition partition && partition.getAmount() instanceof RestAmount
						&& partition.eContainer() instanceof Disk disk
						&& Statements.all(disk, Partition.class).size() == 1 ? disk : one).flatMap(CompoundRows::sized);
	}

	/** What a volume or a guest's first disk lies on, from the top down. */
	public static Optional<Effective<String>> layers(EffectiveCluster cluster, EObject row) {
		if (row instanceof Guest guest) {
			return Statements.all(guest, GuestDisk.class).stream().filter(disk -> !disk.isState()).findFirst()
					.flatMap(disk -> layers(cluster, disk))
					.or(() -> cluster.guests().of(guest).flatMap(found -> found.diskPaths().stream().findFirst()));
		}
		List<EObject> layers = new ArrayList<>(List.of(row));
		for (int i = 0; i < layers.size(); i++) {
			StorageGraph.of(cluster).below(layers.get(i)).stream().filter(one -> !layers.contains(one))
					.forEach(layers::add);
		}
		return Optional.of(layers.stream().skip(1).map(ElementNames::own).collect(Collectors.joining(" on ")))
				.filter(text -> !text.isEmpty()).map(text -> Effective.derived(text, row, "the design's storage"));
	}

	private static Optional<EObject> storage(EObject user) {
		return only(graph(user).below(user));
	}

	/** Fields ask on the UI thread. Xtext's cache forgets the graph when the model changes. */
	private static StorageGraph graph(EObject element) {
		return new OnChangeEvictingCache().get(StorageGraph.class, element.eResource(),
				() -> StorageGraph.of(Stacks.effective((Cluster) EcoreUtil.getRootContainer(element))));
	}

	private static <T> Optional<T> only(List<T> all) {
		return all.stream().filter(_ -> all.size() == 1).findFirst();
	}
}
