package org.clusterwright.dsl.validation.pacemaker;

import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.eclipse.xtext.validation.Check;

/** SBD and iSCSI LUNs write to a block device directly, so nothing else stops them from using the wrong one. */
@ForStack(family = StackFamily.PACEMAKER)
public class RawDeviceChecks extends DslChecks {
	@Check
	public void sbdHasADiskOfItsOwn(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (String device : Sbd.devices(cluster)) {
			Optional<Effective<String>> fence = cluster.fencing().devices().stream()
					.filter(own -> SbdReliance.isAgent(own.agent().value())).findFirst()
					.map(EffectiveFenceDevice::name);
			Effective<String> place = fence.orElseGet(() -> SbdSettings.of(cluster).value(SbdVariable.SBD_DEVICE));
			// Released designs with SBD as a primitive must still generate their files.
			boolean isStated = fence.isEmpty();
			sbdFault(cluster, device).ifPresent(why -> reportValue(Code.WRONG_BLOCK_DEVICE,
					isStated ? Severity.WARNING : Severity.ERROR, place, place.origin().element(), "SBD", device, why));
		}
	}

	private static Optional<String> sbdFault(EffectiveCluster cluster, String device) {
		if (backingDisks(cluster).anyMatch(device::equals)
				|| disks(cluster).anyMatch(disk -> !disk.partitions().isEmpty() && disk.device().equals(device))) {
			return Optional.of("holds other data; give SBD a shared disk of its own");
		}
		return localDevices(cluster).filter(local -> local.equals(device) && cluster.nodes().size() > 1).findFirst()
				.map(local -> "is not shared, so no node would see a request to reset itself; attach one disk to all "
						+ "nodes and set 'shared yes'");
	}

	@Check
	public void aLunIsReplicated(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (cluster.replication().resources().isEmpty()) {
			return;
		}
		cluster.services().defined().stream().filter(resource -> resource.type().equals("iSCSILogicalUnit"))
				.flatMap(lun -> lun.parameter("path").stream()).map(parameter -> parameter.value())
				.forEach(path -> fault(cluster, path.value()).ifPresent(
						why -> reportOrigin(Code.WRONG_BLOCK_DEVICE, path.origin(), "The LUN", path.value(), why)));
	}

	private static Optional<String> fault(EffectiveCluster cluster, String path) {
		// DrbdLinkChecks knows the links below /dev/drbd.
		if (path.startsWith("/dev/drbd") && !path.startsWith("/dev/drbd/")
				&& cluster.replication().at(path).isEmpty()) {
			return Optional.of("is no DRBD device of this design; use that of the service's resource");
		}
		return Stream.concat(backingDisks(cluster), localDevices(cluster)).filter(path::equals).findFirst()
				.map(device -> "is on one node only, so writes bypass DRBD; use the DRBD device");
	}

	private static Stream<String> localDevices(EffectiveCluster cluster) {
		return disks(cluster).filter(disk -> !disk.shared().value()).flatMap(
				disk -> Stream.concat(Stream.of(disk.device()), disk.partitions().stream().map(disk::plainDevice)));
	}

	private static Stream<PlannedDisk> disks(EffectiveCluster cluster) {
		return cluster.nodes().stream().flatMap(node -> cluster.partitions().of(node).disks().stream());
	}

	private static Stream<String> backingDisks(EffectiveCluster cluster) {
		return cluster.replication().resources().stream().flatMap(resource -> resource.volumes().stream())
				.flatMap(volume -> volume.disks().stream()).flatMap(disk -> disk.disk().stream())
				.map(Effective::value);
	}
}
