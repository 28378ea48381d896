package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.ReservationSetup.Registration;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.eclipse.xtext.validation.Check;

/** Whether reservations can fence, and whether the cluster outlasts the loss of an iSCSI path. */
@ForStack(family = StackFamily.PACEMAKER)
public class SanChecks extends ResultChecks {
	@Check
	public void reservationsWork(Cluster design) {
		EffectiveCluster cluster = effective(design);
		ReservationSetup setup = cluster.reservations();
		if (setup.registrations().isEmpty()) {
			return;
		}
		Map<String, EffectiveNode> owners = new HashMap<>();
		for (Registration one : setup.registrations()) {
			String node = one.node().name().value();
			Optional<EffectiveNode> other = one.key().map(key -> owners.putIfAbsent(key.value(), one.node()))
					.filter(owner -> owner != one.node());
			if (other.isPresent()) {
				unsound(one, Severity.WARNING, "gives " + other.get().name().value() + " and " + node + " the key "
						+ one.key().get().value() + ", so it cannot fence one without the other. Set 'key' in a call");
			} else if (one.key().isEmpty() && one.agent().has("key", "plug")) {
				unsound(one, Severity.WARNING, "needs a key of up to 16 hexadecimal digits for " + node);
			} else if (setup.key(one.node()).isEmpty() && one.agent().has("key", "plug")) {
				unsound(one, Severity.WARNING, "gives " + node + " another key than a second device does, but "
						+ "multipath takes only one. Use the same");
			}
		}
		setup.registrations().stream().collect(Collectors.toMap(Registration::device, one -> one, (first, _) -> first,
				LinkedHashMap::new)).values().forEach(one -> disks(cluster, one));
		cluster.daemons().section(ReservationSetup.SECTION)
				.flatMap(section -> Settings.flag(section, ReservationSetup.WATCHDOG))
				.filter(on -> !on.value() && !cluster.services().floatingAddresses().isEmpty())
				.ifPresent(off -> at(Code.RESERVATION_NO_WATCHDOG, off.origin(),
						setup.registrations().getFirst().device()));
	}

	private void disks(EffectiveCluster cluster, Registration one) {
		boolean isWritten = Optional.ofNullable(one.agent().parameters().get("devices"))
				.filter(list -> list.origin() instanceof Origin.Derived).isEmpty();
		Set<String> ofSbd = Sbd.devices(cluster).stream().map(path -> cluster.partitions().common().diskOf(path)
				.map(PlannedDisk::device).orElse(path)).collect(Collectors.toSet());
		Severity severity = isWritten ? Severity.WARNING : Severity.ERROR;
		for (String disk : one.disks()) {
			if (ofSbd.contains(disk)) {
				unsound(one, severity, "reserves " + disk + ", where sbd must write before its node has a key. List "
						+ "only the other disks in 'devices'");
			} else if (one.agent().has("key", "plug") && !disk.matches("/dev/(mapper/|dm-|disk/by-id/dm-).*")
					&& !isWritten) {
				unsound(one, severity, "works only on multipath disks, and " + disk + " is none. Use fence_scsi");
			}
		}
		if (one.agent().has("key", "generated")
				&& one.disks().stream().anyMatch(disk -> DeviceNames.mapName(disk).isPresent())) {
			unsound(one, Severity.WARNING, "may be unable to fence while a path is down, and may briefly remove its "
					+ "own key from a path, as on Debian 13. For multipath disks, use fence_mpath");
		}
	}

	private void unsound(Registration one, Severity severity, String why) {
		at(Code.RESERVATION_UNSOUND, severity, one.agent().origin(), one.device(), why);
	}

	@Check
	public void aLostPathIsOutlasted(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveTarget target : cluster.iscsi().all()) {
			if (target.portals().size() < 2) {
				continue;
			}
			if (Sbd.devices(cluster).stream().anyMatch(disk -> isOn(cluster, disk, target))) {
				compare(target, SbdSettings.of(cluster).timeout().value(), "SBD's timeout",
						"the watchdog can reset a healthy node");
			}
			ResourceGraph graph = graph(design);
			// One message is enough, since a ping that suits the shortest timeout suits all.
			graph.tops().stream().flatMap(top -> top.primitives().stream()
					.dropWhile(primitive -> !uses(cluster, primitive, target)))
					.flatMap(primitive -> monitors(graph, primitive)).min(Map.Entry.comparingByValue())
					.ifPresent(shortest -> compare(target, shortest.getValue() / 1000,
							"the monitor timeout of '" + shortest.getKey() + "'", "the resource fails"));
		}
	}

	private static boolean isOn(EffectiveCluster cluster, String device, EffectiveTarget target) {
		return cluster.iscsi().under(device).orElse(null) == target;
	}

	private static boolean uses(EffectiveCluster cluster, CibResource primitive, EffectiveTarget target) {
		Stream<String> named = Stream.of("device", "devices").flatMap(key -> primitive.parameter(key).stream())
				.flatMap(list -> Stream.of(list.split("[,;\\s]+")));
		Stream<String> below = primitive.parameter("device").flatMap(cluster.volumes()::at)
				.flatMap(cluster.volumes()::groupOf).stream().flatMap(group -> group.physicalVolumes().stream())
				.map(volume -> volume.device().value());
		return Stream.concat(named, below).anyMatch(device -> isOn(cluster, device, target));
	}

	/** The primitive's ID with the timeout of each monitor, in milliseconds. */
	private static Stream<Map.Entry<String, Long>> monitors(ResourceGraph graph, CibResource primitive) {
		return primitive.element().children("operations").stream().map(graph::referred)
				.flatMap(list -> list.children("op").stream())
				.filter(op -> op.value("name").orElse("").equals("monitor"))
				.flatMap(op -> TimeoutChecks.given(graph, primitive, op).stream())
				.map(millis -> Map.entry(primitive.id(), millis));
	}

	private void compare(EffectiveTarget target, long seconds, String what, String consequence) {
		if (seconds <= target.pathSeconds()) {
			long ping = (seconds - EffectiveTarget.FAST_FAIL - 1) / 2;
			at(Code.ISCSI_TIMEOUT, target.ping().origin(), target.name(), target.pathSeconds(), what, seconds,
					consequence, FixArg.of("ping", ping > 0 ? List.of(ping + "s") : List.of()));
		}
	}
}
