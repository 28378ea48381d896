package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.dsl.validation.DeviceUses.Kind;
import org.clusterwright.dsl.validation.DeviceUses.Use;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Devices that arrays, volume groups and DRBD lie on: they are there, are fit for it, and have one user on each node. */
public class DeviceChecks extends DslChecks {
	/** What scripts, drbd.conf and mdadm can all carry. */
	private static final Pattern PATH = Pattern.compile("/dev(/[A-Za-z0-9_:%+@-][A-Za-z0-9_.:%+@-]*)++");
	private static final Pattern SERIAL_PATH = Pattern.compile("/dev/disk/by-(id|uuid)/.*");
	private static final String PARTS = "*";

	@Check
	public void devicesAreThereAndUsedOnce(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<EffectiveNode, Map<String, List<Use>>> users = new HashMap<>();
		Set<EObject> reported = new HashSet<>();
		// Most paths come once for every node.
		Map<String, Optional<String>> disks = new HashMap<>();
		Map<String, Boolean> isPath = new HashMap<>();
		for (Use use : DeviceUses.of(cluster, effective)) {
			if (reported.contains(use.element())) {
				continue;
			}
			StorageLayout layout = effective.partitions().of(use.node());
			Optional<BlockDevice> device = layout.device(use.device());
			// A disk and its partitions are one device, also where the design does not describe the disk.
			Optional<String> disk = disks.computeIfAbsent(use.device(), DeviceNames::diskOf);
			Map<String, List<Use>> onNode = users.computeIfAbsent(use.node(), node -> new HashMap<>());
			Optional<Use> other = rival(use, onNode.get(use.device()), reported)
					.or(() -> rival(use, onNode.get(use.device() + PARTS), reported))
					.or(() -> disk.flatMap(whole -> rival(use, onNode.get(whole), reported)));
			onNode.computeIfAbsent(use.device(), name -> new ArrayList<>()).add(use);
			disk.ifPresent(whole -> onNode.computeIfAbsent(whole + PARTS, name -> new ArrayList<>()).add(use));
			Optional<String> unfit = device.flatMap(d -> unfit(d, layout, use.kind()));
			if (!isPath.computeIfAbsent(use.path(), path -> PATH.matcher(path).matches())) {
				at(Code.DEVICE_PATH, use, reported, use.path().replaceAll("[\\x00-\\x1f\\x7f]", "?"));
			} else if (device.isEmpty() && !layout.knowsNothingOf(use.device())) {
				at(Code.DEVICE_UNKNOWN, use, reported, use.node().name().value(), use.path());
			} else if (unfit.isPresent()) {
				at(Code.DEVICE_UNFIT, use, reported, use.path(), unfit.get());
			} else if (other.isPresent() && use.kind() == Kind.GROUP && other.get().kind() == Kind.GROUP) {
				at(Code.PHYSICAL_VOLUME_TWICE, use, reported, use.path());
			} else if (other.isPresent()) {
				String user = other.get().user();
				String part = use.index().isEmpty() || other.get().index().isEmpty() ? "" : "[" + use.index() + "]";
				at(Code.DEVICE_USED_TWICE, use, reported, use.path() + part, user, user.equals(use.user()) ? "another " + use.user() : use.user());
			}
		}
	}

	/** Names in by-id and by-uuid are made of serial numbers: what each node has of its own cannot be called by them. */
	@Check
	public void disksHaveANameOnEachNode(Cluster cluster) {
		Map<EObject, List<Use>> uses = new LinkedHashMap<>();
		DeviceUses.of(cluster, effective(cluster)).stream().filter(u -> u.path().startsWith("/dev/disk/") && SERIAL_PATH.matcher(u.path()).matches() && isOfEachNode(u)).forEach(u -> uses.computeIfAbsent(u.element(), k -> new ArrayList<>()).add(u));
		uses.values().stream().filter(u -> u.size() > 1).forEach(all -> {
			Use use = all.get(0);
			report(Code.DEVICE_OF_ONE_NODE, use.element(), use.feature(), use.path(), Wording.list(all.stream().map(u -> u.node().name().value()).toList()));
		});
	}

	static boolean isOfEachNode(Use use) {
		return switch (use.kind()) {
			case ARRAY, REPLICA, META_DATA -> true;
			case GROUP -> ((VolumeGroup) use.element().eContainer()).isLocal();
			case QUORUM_DISK, FILE_SYSTEM, GUEST, MOUNT -> false;
		};
	}

	private void at(Code code, Use use, Set<EObject> reported, Object... args) {
		reported.add(use.element());
		report(code, use.element(), use.feature(), args);
	}

	private static Optional<Use> rival(Use use, List<Use> earlier, Set<EObject> reported) {
		return earlier == null ? Optional.empty()
				: earlier.stream().filter(other -> use.excludes(other) && !reported.contains(other.element())).findFirst();
	}

	/** Why nothing may lie on a device; absent where it may. Arrays and volume groups may well be the system's own. */
	private static Optional<String> unfit(BlockDevice device, StorageLayout layout, Kind user) {
		if (device.design() instanceof RaidArray array && (array.isSwap() || array.getMountPoint() != null)) {
			return Optional.of(array.isSwap() ? "swap" : "mounted at " + array.getMountPoint());
		}
		if (device.partition().isEmpty()) {
			boolean divided = layout.partitioned().anyMatch(d -> d.device().equals(device.path()) && !d.partitions().isEmpty());
			return divided ? Optional.of("partitioned") : Optional.empty();
		}
		PlannedPartition planned = device.partition().get();
		Partition partition = planned.design();
		if (planned.kind() == PartitionKind.EXTENDED) {
			return Optional.of("an extended partition");
		}
		if (partition.isSwap()) {
			return Optional.of("swap");
		}
		if (partition.getMountPoint() != null) {
			return Optional.of("mounted at " + partition.getMountPoint());
		}
		return partition.isBoot() && user != Kind.ARRAY && user != Kind.GROUP ? Optional.of("the boot device") : Optional.empty();
	}

	private static EStructuralFeature diskFeature(EObject element) {
		return switch (element) {
			case DrbdResource r -> Literals.DRBD_RESOURCE__DISK;
			case DrbdPeer p -> Literals.DRBD_PEER__DISK;
			case Setting s -> Literals.SETTING__VALUES;
			default -> Literals.DRBD_VOLUME__DISK;
		};
	}

	@Check
	public void replicasHaveRoom(DrbdResource design) {
		effective(design).replication().resource(design).ifPresent(r -> r.volumes().forEach(v -> {
			for (ReplicaDisk disk : v.disks()) {
				boolean known = disk.device().flatMap(BlockDevice::bytes).isPresent();
				if (known && disk.sums().isEmpty() && disk.metaDisk().value().equals("internal")) {
					EObject element = disk.disk().get().origin().element();
					report(Code.DRBD_TOO_SMALL, element, diskFeature(element), disk.disk().get().value());
					return;
				}
			}
			List<Long> sizes = v.disks().stream().flatMap(d -> d.device().flatMap(BlockDevice::bytes).stream()).map(Effective::value).distinct().toList();
			if (sizes.size() > 1 && Collections.max(sizes) - Collections.min(sizes) > Collections.max(sizes) / 1000) {
				// What rounding of partitions leaves over is not worth a word.
				report(Code.DRBD_SIZES_DIFFER, design, Literals.NAMED__NAME, r.name().value(), sizes.get(0), sizes.get(1));
			}
		}));
	}
}
