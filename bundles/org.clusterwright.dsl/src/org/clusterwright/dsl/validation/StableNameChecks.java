package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.validation.DeviceUses.Use;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.xtext.validation.Check;

/** Data must not be addressed by a name that depends on the order in which the kernel finds disks. */
public class StableNameChecks extends DslChecks {
	@Check
	public void dataHasStableNames(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		if (effective.catalog().spec("disk", StableName.KEY).isEmpty()) {
			return;
		}
		Set<String> reported = new HashSet<>();
		for (Use use : DeviceUses.of(cluster, effective)) {
			StorageLayout layout = effective.partitions().of(use.node());
			Optional<PlannedPartition> partition = layout.device(use.device()).flatMap(BlockDevice::partition);
			// LVM and mdadm find what the installer has made by its UUID.
			if (!DeviceNames.dependsOnOrder(use.device()) || partition.filter(layout.system()::isOn).isPresent()
					|| !reported.add(DeviceNames.diskOf(use.device()).orElse(use.device()))) {
				continue;
			}
			List<String> curable = layout.diskOf(use.device())
					.filter(disk -> partition.isPresent() && layout.stableName(disk).isEmpty()).map(PlannedDisk::name)
					.stream().toList();
			report(Code.DEVICE_NAME_MOVES, use.element(), use.feature(), use.device(), FixArg.of("disk", curable));
		}
	}

	@Check
	public void stableNamesDiffer(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<PlannedDisk> reported = new HashSet<>();
		effective.nodes().stream().map(effective.partitions()::of).distinct().forEach(layout -> {
			Map<String, PlannedDisk> owners = new HashMap<>();
			for (PlannedDisk disk : layout.disks()) {
				layout.stableName(disk).map(name -> owners.putIfAbsent(name.path(1), disk))
						.filter(_ -> reported.stream().noneMatch(r -> r.design() == disk.design()))
						.ifPresent(other -> {
							reported.add(disk);
							report(Code.STABLE_NAME_TWICE, disk.design(), Literals.NAMED__NAME, disk.name(),
									other.name());
						});
			}
		});
	}

	@Check
	public void stableNameHasAnEffect(Disk disk) {
		if (disk.getName() != null && !DeviceNames.dependsOnOrder(disk.getName())
				&& catalog(disk).spec("disk", StableName.KEY).isPresent()) {
			Settings.find(disk, StableName.KEY).ifPresent(
					setting -> report(Code.STABLE_NAME_UNUSED, setting, Literals.SETTING__KEY, disk.getName()));
		}
	}
}
