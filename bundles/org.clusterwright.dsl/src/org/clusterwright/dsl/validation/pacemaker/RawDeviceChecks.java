package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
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
			// Where others manage the disks, the design may only have guessed whether one is shared.
			boolean isGuess = fence.isEmpty() && !cluster.manages(ManagedPart.STORAGE);
			sbdFault(cluster, device).ifPresent(why -> reportValue(Code.WRONG_BLOCK_DEVICE,
					isGuess ? Severity.WARNING : Severity.ERROR, place, place.origin().element(), "SBD", device, why,
					FixArg.of("sbd", List.of(device)),
					FixArg.of("unshared", holdsData(cluster, device) ? List.of() : List.of(device))));
		}
	}

	private static boolean holdsData(EffectiveCluster cluster, String device) {
		return backingDisks(cluster).anyMatch(device::equals)
				|| disks(cluster).anyMatch(disk -> !disk.partitions().isEmpty() && disk.device().equals(device));
	}

	private static Optional<String> sbdFault(EffectiveCluster cluster, String device) {
		if (holdsData(cluster, device)) {
			return Optional.of("holds other data; give SBD a shared disk of its own");
		}
		return localDevices(cluster).filter(local -> local.equals(device) && cluster.nodes().size() > 1).findFirst()
				.map(_ -> "is not shared, so no node would see a request to reset itself; attach one disk to all "
						+ "nodes and set 'shared yes'");
	}

	@Check
	public void aLunIsReplicated(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveService service : cluster.services().all()) {
			for (EffectiveResource used : service.all()) {
				if (used.type().equals("iSCSILogicalUnit")) {
					cluster.services().definition(used).parameter("path")
							.ifPresent(path -> check(cluster, service, path.value()));
				}
			}
		}
	}

	private void check(EffectiveCluster cluster, EffectiveService service, Effective<String> path) {
		String device = path.value();
		List<String> replicated = cluster.replication().resources().stream()
				.map(resource -> resource.volume().device().value()).toList();
		List<String> declaring = List.of();
		String why;
		// DrbdLinkChecks knows the links below /dev/drbd.
		if (device.startsWith("/dev/drbd") && !device.startsWith("/dev/drbd/") && !replicated.isEmpty()
				&& cluster.replication().at(device).isEmpty()) {
			why = "is no DRBD device of this design; use that of the service's resource";
		} else if (backingDisks(cluster).anyMatch(device::equals)) {
			why = "is on one node only, so writes bypass DRBD; use the DRBD device";
		} else if (service.nodes().size() > 1 && !StrandedData.isDeclared(service, device)
				&& localDevices(cluster).anyMatch(device::equals)) {
			why = "is on one node only, so a failover leaves its data behind; use a DRBD device or a shared disk";
			declaring = List.of(service.name().value());
		} else {
			return;
		}
		reportOrigin(Code.WRONG_BLOCK_DEVICE, path.origin(), "The LUN", Arg.of("path", device), why,
				FixArg.of("old", List.of(device)), FixArg.of("instead", replicated), FixArg.of("service", declaring));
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
