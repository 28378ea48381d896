package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Disks that all nodes see must not hold anything that each node writes on its own. */
public class SharedDiskChecks extends DslChecks {
	private static final Pattern WWID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.:-]{0,126}");

	@Check
	public void sharedDisksHoldNothingLocal(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		StorageLayout layout = effective.partitions().common();
		List<PlannedDisk> shared = layout.disks().stream().filter(d -> d.shared().value()).toList();
		if (shared.isEmpty() || effective.nodes().size() < 2) {
			return;
		}
		shared.stream().flatMap(d -> d.partitions().stream()).filter(layout.system()::isOn)
				.forEach(p -> report(Code.SHARED_DISK_LOCAL_USE, p.design(), Literals.PARTITION__NUMBER, p.device(), "the operating system"));
		Set<EObject> used = new HashSet<>();
		for (DeviceUses.Use use : DeviceUses.of(cluster, effective)) {
			if (DeviceChecks.isOfEachNode(use) && effective.partitions().isShared(use.device()) && used.add(use.element())) {
				report(Code.SHARED_DISK_LOCAL_USE, use.element(), use.feature(), use.path(), use.user());
			}
		}
	}

	@Check
	public void sharedDiskIsDescribedOnce(Disk disk) {
		if (disk.eContainer() instanceof Node && disk.getName() != null
				&& (Settings.flag(disk, "shared").filter(Effective::value).isPresent() || effective(disk).partitions().isShared(disk.getName()))) {
			report(Code.SHARED_DISK_IN_NODE, disk, Literals.NAMED__NAME, disk.getName());
		}
	}

	@Check
	public void wwidNamesOneDisk(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<String, PlannedDisk> seen = new HashMap<>();
		Set<EObject> checked = new HashSet<>();
		effective.nodes().stream().flatMap(n -> effective.partitions().of(n).disks().stream()).filter(d -> checked.add(d.design()))
				.forEach(disk -> disk.wwid().ifPresent(wwid -> complaint(effective, disk, wwid.value(), seen)
						.ifPresent(c -> reportValue(Code.BAD_VALUE, Severity.ERROR, wwid, disk.design(), Arg.of("parameter", "wwid"), c))));
	}

	/** A design without any WWID leaves multipath.conf to the site. */
	@Check
	public void noWwidIsForgotten(Cluster cluster) {
		List<PlannedDisk> disks = effective(cluster).partitions().common().disks().stream().filter(d -> d.isMultipath() && d.shared().value()).toList();
		boolean hasAny = disks.stream().anyMatch(d -> d.wwid().isPresent());
		disks.stream().filter(d -> d.wwid().isEmpty() && (hasAny || effective(cluster).iscsi().of(d).isPresent()))
				.forEach(d -> report(Code.WWID_MISSING, d.design(), Literals.NAMED__NAME, d.device()));
	}

	private static Optional<String> complaint(EffectiveCluster cluster, PlannedDisk disk, String wwid, Map<String, PlannedDisk> seen) {
		if (!disk.isMultipath()) {
			return Optional.of("only multipath disks have one; name the disk mapper/NAME");
		}
		if (!WWID.matcher(wwid).matches()) {
			return Optional.of("enter it as shown by multipath -ll, without the parentheses");
		}
		if (!disk.shared().value() && disk.design().eContainer() instanceof Cluster && cluster.nodes().size() > 1) {
			return Optional.of("a disk that is not shared has a different WWID on each node; set it per node");
		}
		return Optional.ofNullable(seen.putIfAbsent(wwid, disk)).map(other -> "disk " + other.name() + " has the same WWID");
	}
}
