package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.validation.Check;

/** Fencing that takes a node's access to a shared disk instead of its power, and gives it back when the node starts. From fence_node(8) and fence_scsi(8). */
public class StorageFenceChecks extends DslChecks {
	private static final Set<String> BY_SAN_SWITCH = Set.of("fence_brocade", "fence_cisco_mds", "fence_sanbox2");
	private static final String BY_NETWORK_SWITCH = "fence_ifmib";

	@Check
	public void accessComesBack(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			List<EffectiveFenceCall> unfence = effective.fencing().unfence(node);
			Set<FenceDevice> back = new HashSet<>();
			unfence.forEach(c -> back.add(c.design().getDevice()));
			for (EffectiveFenceMethod method : effective.fencing().methods(node)) {
				for (EffectiveFenceCall call : method.calls()) {
					String agent = FenceMethodChecks.agent(call);
					if (disablesPort(agent) && back.add(call.design().getDevice())) {
						report(Code.UNFENCE_MISSING, call.design(), Literals.FENCE_CALL__DEVICE, node.name().value(),
								call.design().getDevice().getName());
					}
				}
			}
		}
	}

	/** An agent that finds no such key has nothing to remove, and reports success. Without a key in the design it makes one that nobody would write. */
	@Check
	public void keyIsTheRegisteredOne(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			for (EffectiveFenceCall register : effective.fencing().unfence(node).stream().filter(StorageFenceChecks::isByKeys).toList()) {
				effective.fencing().methods(node).stream().flatMap(m -> m.calls().stream()).filter(c -> c.design().getDevice() == register.design().getDevice() && !key(c).equals(key(register)))
						.forEach(c -> report(Code.SCSI_KEY_DIFFERS, c.design(), Literals.FENCE_CALL__DEVICE, node.name().value(), key(register), key(c)));
			}
		}
	}

	private static String key(EffectiveFenceCall call) {
		return call.parameter("key").map(k -> "key " + k.value().value().replaceFirst("^0[xX]0*", "").toLowerCase(Locale.ROOT)).orElse("the key derived from its ID");
	}

	@Check
	public void allSharedDisksAreCutOff(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<FenceDevice> seen = new HashSet<>();
		effective.nodes().stream().flatMap(n -> effective.fencing().allMethods(n).stream()).flatMap(m -> m.calls().stream()).filter(StorageFenceChecks::isByKeys)
				.filter(c -> seen.add(c.design().getDevice())).forEach(c -> cutsOff(effective, c));
	}

	private void cutsOff(EffectiveCluster cluster, EffectiveFenceCall call) {
		Optional<Parameter> written = call.parameter("devices");
		List<String> devices = written.map(d -> List.of(d.value().value().split("[,\\s]+"))).orElse(List.of());
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			if (group.local() || written.isEmpty() && group.clustered().value()) {
				continue;
			}
			// One disk has many names, so only names of the same kind tell that it is another one.
			Optional<String> missed = group.physicalVolumes().stream().filter(p -> p.resource().isEmpty()).map(p -> p.device().value())
					.filter(p -> devices.stream().noneMatch(d -> p.matches(Pattern.quote(d) + "(p?[0-9]+)?") || !directory(d).equals(directory(p)))).findFirst();
			if (missed.isPresent()) {
				report(Code.SCSI_DEVICES_MISSED, call.design().getDevice(), Literals.NAMED__NAME, call.design().getDevice().getName(),
						written.isPresent() ? String.join(" and ", devices) : "clustered volume groups", "the volume group '" + group.name().value() + "'", missed.get());
				return;
			}
		}
		// The design does not show what a pool or an array is on. SBD's disks must stay open to all.
		List<String> forSbd = cluster.stack().sbd(cluster).map(sbd -> sbd.disks()).orElse(List.of());
		cluster.partitions().of(call.victim()).disks().stream().filter(disk -> disk.shared().value()).map(disk -> "/dev/" + disk.name())
				.filter(path -> !devices.isEmpty() && cluster.quorum().disk().isEmpty() && Stream.concat(devices.stream(), forSbd.stream()).noneMatch(d -> d.matches(Pattern.quote(path) + "(p[0-9]+|-part[0-9]+|(?<=[a-z])[0-9]+)?") || !directory(d).equals(directory(path))))
				.findFirst().ifPresent(path -> reportValue(Code.SCSI_DEVICES_MISSED, Severity.WARNING, written.get().value(), call.design().getDevice(),
						call.design().getDevice().getName(), String.join(" and ", devices), "shared storage", path));
	}

	private static String directory(String device) {
		return device.substring(0, device.lastIndexOf('/') + 1);
	}

	/** Whether an agent fences by disabling a switch port, which only unfencing enables again. */
	public static boolean disablesPort(String agent) {
		return BY_SAN_SWITCH.contains(agent) || BY_NETWORK_SWITCH.equals(agent);
	}

	public static boolean isByKeys(EffectiveFenceCall call) {
		return call.goesThrough("keys");
	}

	/** DRBD's disks are the node's own: a node without access to the SAN goes on writing to them. */
	@Check
	public void drbdIsStoppedToo(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			if (effective.replication().resources().stream().anyMatch(r -> r.isOn(node))) {
				effective.fencing().allMethods(node).stream().filter(m -> !m.calls().isEmpty() && m.calls().stream().allMatch(StorageFenceChecks::isOfStorage))
						.forEach(m -> report(Code.STORAGE_FENCE_DRBD, m.design(), Literals.NAMED__NAME, node.name().value(), FenceMethodChecks.agent(m.calls().get(0))));
			}
		}
	}

	private static boolean isOfStorage(EffectiveFenceCall call) {
		return call.goesThrough("keys") || BY_SAN_SWITCH.contains(FenceMethodChecks.agent(call));
	}
}
