package org.clusterwright.dsl.validation;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.DeviceFilter;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** LVM: the filter, locking, volume groups on their devices, volumes in their group. */
public class VolumeChecks extends DslChecks {
	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9+_.][A-Za-z0-9+_.-]*");
	private static final Pattern RESERVED = Pattern.compile("(snapshot|pvmove).*|.*(_mlog|_mimage|_rimage|_rmeta|_tdata|_tmeta|_vorigin).*");
	private static final List<String> DIRECTORIES_OF_DEV = List.of("block", "bsg", "bus", "char", "cpu", "disk", "drbd", "fd", "input", "mapper", "net", "pts", "raw", "shm", "snd",
			"mqueue", "hugepages", "md", "cciss", "infiniband", "dri", "usb");
	private static final Pattern LVM_PATH = Pattern.compile("[a-z0-9_]+/[a-z0-9_]+");

	@Check
	public void filterHasNoShellWildcards(Cluster cluster) {
		Statements.section(cluster, "lvm").flatMap(s -> Settings.find(s, "filter")).ifPresent(filter -> {
			for (int i = 0; i < filter.getValues().size(); i++) {
				String pattern = Settings.text(filter.getValues().get(i));
				String meant = pattern.replaceFirst("(?<=[a-z]{2})\\*(?=.$)", ".*");
				if (!meant.equals(pattern)) {
					reportAt(Code.LVM_FILTER_GLOB, filter, DesignPackage.Literals.SETTING__VALUES, i, Arg.of("pattern", pattern), Arg.of("meant", meant));
				}
			}
		});
	}

	@Check
	public void filterFitsTheDevices(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		if (effective.lvmConfiguration().parameters().isEmpty() && effective.volumes().groups().isEmpty()) {
			return;
		}
		Setting written = Statements.section(cluster, "lvm").flatMap(s -> Settings.find(s, "filter")).orElse(null);
		DeviceFilter filter;
		try {
			filter = DeviceFilter.parse(effective.lvmConfiguration().filter().value());
		} catch (IllegalArgumentException e) {
			if (written != null) {
				report(Code.LVM_FILTER_PATTERN, written, DesignPackage.Literals.SETTING__VALUES, e.getMessage());
			}
			return;
		}
		Map<String, String> backing = backingDevices(effective);
		for (EffectiveVolumeGroup group : effective.volumes().groups()) {
			for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
				String behind = backing.get(volume.device().value());
				if (behind != null) {
					report(Code.PHYSICAL_VOLUME_BEHIND_DRBD, volume.design(), DesignPackage.Literals.PHYSICAL_VOLUME__DEVICE, volume.device().value(), Arg.of("resource", behind));
				} else if (written != null && !filter.accepts(names(effective, volume.device().value()))) {
					report(Code.LVM_FILTER_REJECTS_DEVICE, written, DesignPackage.Literals.SETTING__VALUES, volume.device().value(), group.name().value());
				}
			}
		}
		if (written != null) {
			backing.forEach((device, resource) -> {
				if (filter.accepts(names(effective, device))) {
					report(Code.LVM_FILTER_ACCEPTS_BACKING, written, DesignPackage.Literals.SETTING__VALUES, device, resource);
				}
			});
		}
	}

	/** A device's name, and others as udev makes them. Numbers that only the hardware knows are such as nobody has, so that they match general patterns alone. */
	private static List<String> names(EffectiveCluster cluster, String device) {
		if (device.startsWith("/dev/drbd")) {
			return List.of(device);
		}
		Optional<EffectiveVolume> volume = cluster.volumes().at(device);
		if (volume.isPresent()) {
			String mapped = volume.get().group().value().replace("-", "--") + "-" + volume.get().name().value().replace("-", "--");
			return List.of(device, volume.get().device().value(), "/dev/mapper/" + mapped, "/dev/dm-987", "/dev/disk/by-id/dm-name-" + mapped, "/dev/block/253:987");
		}
		if (device.matches("/dev/(mapper|disk)/.*")) {
			// A stable name is a link to a partition, which a filter also sees under the kernel's name.
			return cluster.nodes().stream().map(n -> cluster.partitions().of(n).plainPath(device))
					.filter(plain -> !plain.equals(device)).findFirst()
					.map(plain -> Stream.concat(Stream.of(device), names(cluster, plain).stream()).toList())
					.orElse(List.of(device, "/dev/block/253:987"));
		}
		String part = device.matches(".*[a-z][0-9]+") ? "-part" + device.replaceFirst(".*[a-z]", "") : "";
		return List.of(device, "/dev/disk/by-id/ata-CWQX_987" + part, "/dev/disk/by-id/scsi-SATA_CWQX_987" + part, "/dev/disk/by-id/wwn-0x5987987987987987" + part,
				"/dev/disk/by-path/pci-0000:7b:1d.5-scsi-0:9:8:7" + part, "/dev/block/8:987");
	}

	/** The disks behind DRBD on any node, and the name of the resource each is behind. */
	private static Map<String, String> backingDevices(EffectiveCluster cluster) {
		Map<String, String> devices = new LinkedHashMap<>();
		for (ReplicatedResource resource : cluster.replication().resources()) {
			resource.volumes().stream().flatMap(v -> v.disks().stream()).flatMap(d -> d.disk().stream()).forEach(d -> devices.putIfAbsent(d.value(), resource.name().value()));
		}
		return devices;
	}

	@Check
	public void lockingFitsTheGroups(Section section) {
		if (!"lvm".equals(section.getName()) || !(section.eContainer() instanceof Cluster)) {
			return;
		}
		LvmConfiguration lvm = effective(section).lvmConfiguration();
		String type = Settings.text(section, "locking-type").map(Effective::value).orElse("3");
		if (lvm.clustered() && lvm.path("locking-type").isPresent() && !type.equals("3")) {
			Settings.find(section, "locking-type").ifPresent(s -> report(Code.LVM_LOCKING_TYPE, s, DesignPackage.Literals.SETTING__VALUES, type));
		}
		if (lvm.clustered() && lvm.path("fallback-to-local-locking").isPresent() && Settings.flag(section, "fallback-to-local-locking").map(v -> v.value()).orElse(false)) {
			Settings.find(section, "fallback-to-local-locking").ifPresent(s -> report(Code.LVM_LOCAL_FALLBACK, s, DesignPackage.Literals.SETTING__VALUES));
		}
		List<String> known = lvm.parameters().stream().filter(p -> !(p.values().origin().element() instanceof Option)).map(LvmConfiguration.Parameter::path).toList();
		for (Option option : Statements.all(section, Option.class)) {
			String key = String.valueOf(option.getKey());
			if (!LVM_PATH.matcher(key).matches() || option.getValues().isEmpty()) {
				report(Code.LVM_OPTION, option, DesignPackage.Literals.OPTION__KEY, key, "an lvm.conf parameter; use section/parameter followed by its values");
			} else if (known.contains(key)) {
				report(Code.LVM_OPTION, option, DesignPackage.Literals.OPTION__KEY, key, "allowed as an option, because the design already sets it; use the parameter in the lvm section");
			}
			plain(option);
		}
		Statements.all(section, Raw.class)
				.forEach(r -> report(Code.LVM_OPTION, r, DesignPackage.Literals.RAW__TEXT, "raw", "allowed here, because lvm.conf is patched; use an option"));
	}

	/** Arguments for vgcreate and lvcreate. */
	@Check
	public void optionIsAnArgument(Option option) {
		if (option.eContainer() instanceof VolumeGroup || option.eContainer() instanceof LogicalVolume) {
			if (!String.valueOf(option.getKey()).matches("--?[A-Za-z][A-Za-z0-9-]*")) {
				report(Code.LVM_OPTION, option, DesignPackage.Literals.OPTION__KEY, option.getKey(), "an argument of " + (option.eContainer() instanceof VolumeGroup ? "vgcreate" : "lvcreate"));
			}
			plain(option);
		}
	}

	private void plain(Option option) {
		for (int i = 0; i < option.getValues().size(); i++) {
			if (Settings.text(option.getValues().get(i)).chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
				reportAt(Code.BAD_VALUE, option, DesignPackage.Literals.OPTION__VALUES, i, Arg.of("parameter", option.getKey()), "line breaks and control characters are not allowed here");
			}
		}
	}

	@Check
	public void namesSuitLvm(VolumeGroup group) {
		checkName(group.getName(), group, true);
		for (LogicalVolume volume : Statements.all(group, LogicalVolume.class)) {
			checkName(volume.getName(), volume, false);
			if (group.getName() != null && volume.getName() != null) {
				int length = group.getName().replace("-", "--").length() + 1 + volume.getName().replace("-", "--").length();
				if (length > 127) {
					report(Code.VOLUME_NAME_LENGTH, volume, DesignPackage.Literals.NAMED__NAME, group.getName(), volume.getName(), length);
				}
			}
		}
	}

	private void checkName(String name, EObject element, boolean group) {
		if (name == null) {
			return;
		}
		if (!NAME.matcher(name).matches()) {
			report(Code.VOLUME_NAME, element, DesignPackage.Literals.NAMED__NAME, name, "it may contain only letters, digits and + _ . -");
		} else if (!group && RESERVED.matcher(name).matches()) {
			report(Code.VOLUME_NAME, element, DesignPackage.Literals.NAMED__NAME, name, "the name is reserved");
		} else if (group && DIRECTORIES_OF_DEV.contains(name)) {
			report(Code.VOLUME_NAME, element, DesignPackage.Literals.NAMED__NAME, name, "/dev/" + name + " already exists");
		}
	}

	/** What is written holds for all nodes. */
	@Check
	public void volumeListLeavesOutWhatMoves(Cluster cluster) {
		LvmConfiguration lvm = effective(cluster).lvmConfiguration();
		List<String> moving = effective(cluster).volumes().groups().stream().filter(lvm::isTagged).map(g -> g.name().value()).toList();
		Set<String> tags = effective(cluster).nodes().stream().map(n -> "@" + n.hostName().value()).collect(Collectors.toSet());
		lvm.volumeList().filter(l -> !moving.isEmpty()).ifPresent(list -> list.value().forEach(entry -> {
			List<String> wide = moving.stream().filter(g -> tags.contains(entry) || entry.equals(g) || entry.startsWith(g + "/")).map(g -> "'" + g + "'").toList();
			if (!wide.isEmpty()) {
				reportValue(Code.LVM_VOLUME_LIST_WIDE, Code.LVM_VOLUME_LIST_WIDE.severity(), list, cluster, entry, Wording.list(wide));
			}
		}));
	}

	/** Local file systems are mounted at boot, and what is not listed is not activated. */
	@Check
	public void volumeListHasWhatNodesNeed(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<String> own = effective.nodes().stream().map(n -> "@" + n.hostName().value()).collect(Collectors.toSet());
		own.addAll(List.of("@{host}", "@*"));
		effective.lvmConfiguration().volumeList().filter(l -> l.value().stream().noneMatch(e -> e.startsWith("@") && !own.contains(e))).ifPresent(list -> {
			for (EffectiveVolumeGroup group : effective.volumes().groups()) {
				String points = group.volumes().stream().filter(v -> v.mount().filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT).isPresent())
						.filter(v -> !list.value().contains(group.name().value()) && !list.value().contains(group.name().value() + "/" + v.name().value())).map(v -> v.mount().get().point().value())
						.collect(Collectors.joining(", "));
				if (group.local() && !points.isEmpty()) {
					reportValue(Code.LVM_VOLUME_LIST_LACKS, Code.LVM_VOLUME_LIST_LACKS.severity(), list, cluster, group.name().value(), points);
				}
			}
		});
	}

	@Check
	public void groupIsOnDevices(VolumeGroup design) {
		EffectiveCluster cluster = effective(design);
		EffectiveVolumeGroup group = cluster.volumes().of(design).orElse(null);
		if (group == null) {
			return;
		}
		if (design.getPhysicalVolumes().isEmpty()) {
			report(Code.VOLUME_GROUP_EMPTY, design, DesignPackage.Literals.NAMED__NAME, design.getName());
		}
		for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
			if (group.local() && volume.resource().isPresent()) {
				report(Code.VOLUME_GROUP_LOCAL_DRBD, design, DesignPackage.Literals.VOLUME_GROUP__LOCAL, design.getName(), volume.device().value());
			} else if (!group.local() && volume.resource().isEmpty() && cluster.nodes().size() > 1 && !seemsShared(cluster.partitions(), volume.device().value())) {
				report(Code.PHYSICAL_VOLUME_NOT_SHARED, volume.design(), DesignPackage.Literals.PHYSICAL_VOLUME__DEVICE, volume.device().value());
			}
		}
		if (cluster.lvmConfiguration().isTagged(group) && !cluster.lvmConfiguration().knowsLocalGroups()) {
			report(Code.LVM_VOLUME_LIST, design, DesignPackage.Literals.NAMED__NAME, design.getName());
		}
		if (group.local() && group.clustered().value()) {
			report(Code.VOLUME_GROUP_LOCAL_CLUSTERED, design, DesignPackage.Literals.VOLUME_GROUP__LOCAL, design.getName());
		}
		if (group.nodes().isEmpty() && !cluster.nodes().isEmpty()) {
			report(Code.VOLUME_GROUP_UNREACHED, design, DesignPackage.Literals.NAMED__NAME, design.getName());
		} else if (group.preferred().isPresent() && !group.nodes().contains(group.preferred().get().value())) {
			report(Code.VOLUME_GROUP_PREFERENCE, design, DesignPackage.Literals.VOLUME_GROUP__PREFERS, design.getName(), design.getPrefers().getName());
		}
		powerOfTwo(design, "extent-size");
	}

	private static boolean seemsShared(Partitions partitions, String device) {
		return partitions.isShared(device) || device.matches("/dev/(mapper|disk/by-id)/.*") && !partitions.isUnshared(device);
	}

	@Check
	public void volumesFitIntoTheirGroups(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		effective.volumes().groups().forEach(g -> volumesFit(effective, g));
	}

	private void volumesFit(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		long extent = Math.max(1, group.extentSize().value().bytes());
		OptionalLong capacity = capacity(cluster, group);
		long extents = capacity.orElse(0) / extent;
		long shares = 0;
		int percent = 0;
		double bytes = 0;
		boolean full = false;
		Optional<EffectiveNode> fullest = group.nodes().stream().filter(n -> group.local()).max(Comparator.comparingDouble(
				n -> group.volumes().stream().filter(v -> cluster.volumes().existsOn(v, n)).mapToDouble(v -> v.size().value().bytes().orElse(0)).sum()));
		for (EffectiveVolume volume : group.volumes()) {
			LogicalVolume design = volume.design();
			if (full) {
				report(Code.VOLUME_AFTER_REST, design, DesignPackage.Literals.NAMED__NAME, design.getName());
			}
			full |= volume.takesRest();
			percent += volume.size().value().percentOfGroup();
			// lvcreate rounds a share down to whole extents.
			shares += extents * volume.size().value().percentOfGroup() / 100;
			OptionalLong size = volume.size().value().bytes();
			bytes += fullest.stream().allMatch(n -> cluster.volumes().existsOn(volume, n)) ? size.orElse(0) : 0;
			if (size.isPresent() && (size.getAsLong() == 0 || size.getAsLong() % extent != 0)) {
				report(Code.VOLUME_EXTENTS, design, DesignPackage.Literals.LOGICAL_VOLUME__AMOUNT, Size.ofBytes(size.getAsLong()), design.getName(), Arg.of("extent", Size.ofBytes(extent)));
			}
			if (design.getAmount() instanceof PercentAmount p && p.getBase() == PercentBase.DISK) {
				report(Code.VOLUME_SHARE_OF_DISK, p, DesignPackage.Literals.PERCENT_AMOUNT__BASE);
			}
		}
		// lvcreate fails for a rest without an extent.
		long rest = full && !cluster.volumes().isInstalled(group) ? extent : 0;
		if (percent > 100 || percent == 100 && bytes + rest > 0) {
			report(Code.VOLUMES_TOO_LARGE, group.design(), DesignPackage.Literals.NAMED__NAME, group.name().value(),
					percent + "% of it" + (bytes + rest > 0 ? " and more" : ""), "100%");
		} else if (capacity.isPresent() && bytes + rest > (extents - shares) * (double) extent) {
			report(Code.VOLUMES_TOO_LARGE, group.design(), DesignPackage.Literals.NAMED__NAME, group.name().value(),
					Size.roughly((long) (Math.ceil(bytes / extent) * extent)) + (percent > 0 ? " and " + percent + "% of it" : "")
							+ (rest > 0 ? " and a rest" : ""), "at most " + Size.roughly(extents * extent));
		}
	}

	/** At most what the devices hold, where all are known; LVM's metadata take a little of it. */
	private static OptionalLong capacity(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		long sum = 0;
		for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
			Optional<Long> size = volume.resource().isPresent()
					? cluster.replication().resource(volume.resource().get()).flatMap(r -> r.volumes().stream().findFirst()).flatMap(ReplicaVolume::usableBytes)
					: leastBytes(cluster, group, volume.device().value());
			if (size.isEmpty()) {
				return OptionalLong.empty();
			}
			// However small the metadata is, it costs an extent on a device of whole extents. An installer allows for it.
			long extent = Math.max(1, group.extentSize().value().bytes());
			sum += cluster.volumes().isInstalled(group) ? size.get() : (size.get() - 1) / extent * extent;
		}
		return group.physicalVolumes().isEmpty() ? OptionalLong.empty() : OptionalLong.of(sum);
	}

	private static Optional<Long> leastBytes(EffectiveCluster cluster, EffectiveVolumeGroup group, String device) {
		List<Optional<Long>> sizes = group.nodes().stream().map(n -> cluster.partitions().of(n).device(device).flatMap(BlockDevice::bytes).map(Effective::value)).toList();
		return sizes.stream().allMatch(Optional::isPresent) ? sizes.stream().map(Optional::get).min(Long::compare) : Optional.empty();
	}

	private void powerOfTwo(Block block, String key) {
		Settings.parsed(block, key, Size::parse).filter(s -> Long.bitCount(s.value().bytes()) != 1).flatMap(s -> Settings.find(block, key))
				.ifPresent(s -> report(Code.POWER_OF_TWO, s, DesignPackage.Literals.SETTING__VALUES, key, Settings.text(s.getValues().get(0))));
	}

	@Check
	public void stripesArePowersOfTwo(LogicalVolume volume) {
		powerOfTwo(volume, "stripe-size");
		powerOfTwo(volume, "block-size");
	}
}
