package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Volume groups that several nodes reach: clvmd locks them, or one service at a time has them to itself. */
public class GroupLockChecks extends DslChecks {

	@Check
	public void oneNodeAtATimeChangesAGroup(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveVolumeGroup group : effective.volumes().groups()) {
			boolean gfs2 = group.volumes().stream().anyMatch(v -> v.gfs2().isPresent()); // has a finding of its own
			if (group.local() || group.clustered().value() || group.nodes().size() < 2 || gfs2) {
				continue;
			}
			List<EffectiveService> owners = effective.services().all().stream().filter(s -> s.inStartOrder().stream().anyMatch(r -> activates(effective, r, group))).toList();
			Optional<String> guest = effective.guests().all().stream().filter(g -> isOn(effective, g, group)).findFirst().map(g -> g.name().value());
			Optional<ReplicatedResource> open = group.physicalVolumes().stream().flatMap(p -> p.resource().stream()).flatMap(r -> effective.replication().resource(r).stream())
					.filter(effective.replication()::isDualPrimary).findFirst();
			Optional<EffectiveService> second = owners.stream().skip(1).filter(s -> !(s.nodes().size() == 1 && s.nodes().equals(owners.get(0).nodes()))).findFirst();
			if (second.isPresent()) {
				unlocked(group, "'" + owners.get(0).name().value() + "' and '" + second.get().name().value() + "' can activate it on different nodes. Give each its own volume group, or merge them into one service");
			} else if (owners.isEmpty() && open.isPresent()) {
				unlocked(group, "DRBD resource " + open.get().name().value() + " is dual-primary, so both nodes can write to it. Remove 'clustered no'");
			} else if (owners.isEmpty() && guest.isPresent()) {
				unlocked(group, "guest '" + guest.get() + "' can run on any of them. Remove 'clustered no'");
			} else {
				activated(effective, group);
			}
		}
	}

	/** A group on a SAN is shared by default, which one service with ordinary file systems hardly wants. */
	@Check
	public void oneServiceNeedsNoLockManager(VolumeGroup design) {
		EffectiveCluster cluster = effective(design);
		cluster.volumes().of(design).filter(g -> cluster.stack().storageTools().systemIds() && isSharedByDefault(cluster, g)).ifPresent(group -> {
			List<EffectiveService> users = cluster.services().all().stream().filter(s -> !uses(cluster, s, group).isEmpty()).toList();
			if (users.size() == 1 && users.getFirst().design() instanceof Service service && !service.isPerNode()) {
				List<EffectiveResource> uses = uses(cluster, users.getFirst(), group);
				if (uses.stream().allMatch(r -> r.type().equals("fs"))) {
					report(Code.LVM_SHARED_NEEDLESSLY, uses.getFirst().design(), Literals.NAMED__NAME, Arg.of("group", group.name().value()), service.getName());
				}
			}
		});
	}

	private static boolean isSharedByDefault(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		return group.clustered().value() && !group.clustered().isSet() && group.physicalVolumes().stream().allMatch(p -> p.resource().isEmpty())
				&& group.volumes().stream().noneMatch(v -> v.gfs2().isPresent()) && cluster.guests().all().stream().noneMatch(g -> isOn(cluster, g, group));
	}

	/** The resources of a service that activate a group, or name one of its volumes in any parameter. */
	private static List<EffectiveResource> uses(EffectiveCluster cluster, EffectiveService service, EffectiveVolumeGroup group) {
		return service.inStartOrder().stream().filter(r -> activates(cluster, r, group) || cluster.services().definition(r).parameters().stream()
				.flatMap(p -> cluster.volumes().at(p.value().value()).flatMap(cluster.volumes()::groupOf).stream()).anyMatch(g -> g == group)).toList();
	}

	private void unlocked(EffectiveVolumeGroup group, String why) {
		report(Code.LVM_UNLOCKED, group.design(), Literals.NAMED__NAME, group.name().value(), why);
	}

	/** A file system in a group that its service does not start. */
	private void activated(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		Set<Object> reported = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			List<EffectiveResource> tree = new ArrayList<>(service.inStartOrder());
			if (tree.stream().noneMatch(r -> activates(cluster, r, group))) {
				tree.stream().filter(r -> volume(cluster, r).flatMap(cluster.volumes()::groupOf).filter(g -> g == group).isPresent() && reported.add(r.text())).findFirst().ifPresent(r -> {
					String name = group.name().value();
					Optional<String> defined = cluster.services().shared().stream().filter(d -> activates(cluster, d, group)).findFirst().map(d -> d.name().value());
					report(Code.LVM_NOT_STARTED, r.design(), Literals.NAMED__NAME, name, r.text(),
							"start lvm " + defined.orElse(name) + " { start " + r.text() + " }" + (defined.isPresent() ? "" : ", and: define lvm " + name + " { vg-name " + name + " }"));
				});
			}
		}
	}

	private static Optional<EffectiveVolume> volume(EffectiveCluster cluster, EffectiveResource resource) {
		return cluster.services().definition(resource).parameter("device").flatMap(d -> cluster.volumes().at(d.value().value()));
	}

	private static boolean activates(EffectiveCluster cluster, EffectiveResource resource, EffectiveVolumeGroup group) {
		return resource.type().equals("lvm") && cluster.services().definition(resource).parameter("vg-name").filter(n -> n.value().value().equals(group.name().value())).isPresent();
	}

	private static boolean isOn(EffectiveCluster cluster, EffectiveGuest guest, EffectiveVolumeGroup group) {
		return guest.disks().stream().flatMap(d -> d.volume().stream()).flatMap(v -> cluster.volumes().groupOf(v).stream()).anyMatch(g -> g == group);
	}
}
