package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Volumes;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Where failover domains let services and guests run, against where their disks are and what else runs there. */
public class PlacementChecks extends DslChecks {

	@Check
	public void disksAreWhereServicesMayRun(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<EObject, Set<String>> users = new LinkedHashMap<>();
		Map<EObject, Object[]> texts = new HashMap<>();
		for (EffectiveService service : effective.services().all()) {
			List<EffectiveNode> reached = effective.storageStart().reachedFrom(service);
			List<EffectiveNode> without = service.nodes().stream().filter(n -> !reached.contains(n)).toList();
			if (reached.isEmpty() || without.isEmpty() || isUnreached(effective, service)) {
				continue;
			}
			FailoverDomain domain = domain(service).orElse(null);
			Optional<DomainMember> member = domain == null ? Optional.empty()
					: Statements.all(domain, DomainMember.class).stream().filter(m -> without.stream().anyMatch(n -> n.design() == m.getNode())).findFirst();
			EObject place = member.<EObject>map(m -> m).orElse(domain == null ? service.design() : domain);
			String cure = service.isStated() ? "add 'location ... avoids NODE' for the others"
					: member.isPresent() ? "remove this member" : domain == null ? "put it in a restricted failover domain of these nodes" : "make the domain restricted";
			users.computeIfAbsent(place, k -> new LinkedHashSet<>()).add("'" + service.name().value() + "'");
			texts.putIfAbsent(place, new Object[] {Wording.nodes(without), Wording.nodes(reached), cure,
					FixArg.of("nodes", Wording.names(reached))});
		}
		users.forEach((place, names) -> report(Code.RUNS_WITHOUT_DISK, place,
				place instanceof DomainMember ? Literals.DOMAIN_MEMBER__NODE
						: place instanceof VmService ? Literals.VM_SERVICE__GUEST : Literals.NAMED__NAME,
				Wording.list(names), texts.get(place)[0], texts.get(place)[1], texts.get(place)[2],
				texts.get(place)[3]));
	}

	/** Said at the guest already: it prefers a node that does not have its disks. */
	private static boolean isUnreached(EffectiveCluster cluster, EffectiveService service) {
		return cluster.guests().runBy(service).filter(g -> g.preferred().filter(p -> !g.nodes().contains(p.value())).isPresent()).isPresent();
	}

	/** A volume or partition by the same name on another node is another one. */
	@Check
	public void localDisksStay(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveService service : effective.services().all()) {
			if (service.nodes().size() < 2) {
				continue;
			}
			if (service.isVm()) {
				effective.guests().runBy(service).stream().flatMap(g -> g.disks().stream()).filter(d -> d.volume().filter(v -> isLocal(effective, v)).isPresent())
						.forEach(d -> stays(service, d.volume().get().device().value(), d.design(), Literals.GUEST_DISK__VOLUME));
			}
			for (EffectiveResource resource : service.inStartOrder()) {
				effective.services().definition(resource).parameter("device").filter(d -> isLocal(effective, d.value().value()))
						.ifPresent(d -> stays(service, d.value().value(), resource.design(), Literals.NAMED__NAME));
			}
		}
	}

	private void stays(EffectiveService service, String device, EObject place, EStructuralFeature feature) {
		report(Code.LOCAL_DISK_MOVES, place, feature, service.name().value(), Wording.nodes(service.nodes()), device);
	}

	private static boolean isLocal(EffectiveCluster cluster, EffectiveVolume volume) {
		return cluster.volumes().groupOf(volume).filter(g -> g.local() && g.physicalVolumes().stream().noneMatch(p -> p.resource().isPresent())).isPresent();
	}

	/** A local volume or disk, or a partition beside those of the operating system. */
	private static boolean isLocal(EffectiveCluster cluster, String device) {
		return cluster.volumes().at(device).filter(v -> isLocal(cluster, v)).isPresent() || cluster.partitions().isUnshared(device)
				|| cluster.nodes().stream().flatMap(n -> cluster.partitions().of(n).partitioned()).anyMatch(d -> d.partitions().stream().anyMatch(p -> p.device().equals(device))
						&& d.partitions().stream().anyMatch(p -> p.design().isBoot() || p.design().isSwap() || "/".equals(p.design().getMountPoint())));
	}

	@Check
	public void nodesCanOpenTheirReplicas(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (ReplicatedResource resource : effective.replication().resources()) {
			if (effective.replication().isDualPrimary(resource)) {
				continue;
			}
			Set<String> users = new LinkedHashSet<>();
			Set<EffectiveNode> nodes = new LinkedHashSet<>();
			List<EffectiveVolume> volumes = effective.volumes().groups().stream().filter(g -> g.physicalVolumes().stream().anyMatch(p -> p.resource().filter(r -> r == resource.design()).isPresent()))
					.flatMap(g -> g.volumes().stream()).toList();
			volumes.stream().filter(v -> v.gfs2().isPresent() && v.mount().isPresent() && v.nodes().size() > 1).forEach(v -> {
				users.add("the file system '" + Volumes.fileSystemName(v) + "'");
				nodes.addAll(v.nodes());
			});
			Set<LogicalVolume> designs = volumes.stream().map(EffectiveVolume::design).collect(Collectors.toSet());
			for (EffectiveService service : effective.services().all()) {
				if (service.nodes().size() > 1 && service.guest().isPresent()
						&& Statements.all(service.guest().get(), GuestDisk.class).stream().anyMatch(d -> designs.contains(d.getVolume()))) {
					users.add("'" + service.name().value() + "'");
					nodes.addAll(service.nodes());
				}
			}
			if (!users.isEmpty()) {
				report(Code.NEEDS_DUAL_PRIMARY, resource.design(), Literals.NAMED__NAME, resource.name().value(), Wording.list(users), Wording.nodes(nodes));
			}
		}
	}

	private static Optional<FailoverDomain> domain(EffectiveService service) {
		return Optional.ofNullable(service.design() instanceof VmService vm ? vm.getDomain() : service.design() instanceof Service s ? s.getDomain() : null);
	}

	@Check
	public void guestsRunWhereTheyPrefer(Cluster cluster) {
		for (EffectiveService vm : effective(cluster).services().all()) {
			if (vm.guest().orElse(null) instanceof Guest guest && guest.getPrefers() != null) {
				String wanted = guest.getPrefers().getName();
				vm.preferred().map(node -> node.name().value()).filter(node -> !node.equals(wanted))
						.ifPresent(node -> report(Code.GUEST_PREFERS_ELSEWHERE, guest, Literals.GUEST__PREFERS, vm.name().value(), Arg.of("node", wanted), node));
			}
		}
	}

	/** After a split brain one side of a DRBD resource is thrown away: all that runs on it should be on the other. */
	@Check
	public void guestsOfOneResourceStayTogether(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<VolumeGroup, EffectiveService> first = new HashMap<>();
		for (EffectiveService vm : effective.services().all()) {
			if (vm.preferred().isEmpty() || vm.guest().isEmpty()) {
				continue;
			}
			EStructuralFeature place = vm.isStated() ? Literals.NAMED__NAME : Literals.VM_SERVICE__DOMAIN;
			String node = vm.preferred().get().name().value();
			List<EffectiveVolumeGroup> groups = effective.guests().runBy(vm).stream().flatMap(g -> g.disks().stream()).flatMap(d -> d.volume().stream())
					.flatMap(v -> effective.volumes().groupOf(v).stream()).filter(g -> g.physicalVolumes().stream().anyMatch(p -> p.resource().isPresent())).distinct().toList();
			for (EffectiveVolumeGroup group : groups) {
				Optional<String> preferred = group.preferred().map(p -> p.value().name().value());
				EffectiveService other = first.putIfAbsent(group.design(), vm);
				if (preferred.isPresent() && !preferred.get().equals(node) && vm.guest().get().getPrefers() == null) {
					report(Code.GUEST_PREFERENCE, vm.design(), place, vm.name().value(), node, group.name().value(), Arg.of("node", preferred.get()));
				} else if (preferred.isEmpty() && other != null && other.preferred().get() != vm.preferred().get()) {
					report(Code.GUESTS_APART, vm.design(), place, vm.name().value(), node, Arg.of("other", other.name().value()), other.preferred().get().name().value(), group.name().value());
				}
			}
		}
	}

	@Check
	public void dependencyCanFollow(Cluster cluster) {
		List<EffectiveService> services = effective(cluster).services().all();
		for (EffectiveService service : services) {
			service.parameter("depend").ifPresent(depend -> services.stream().filter(s -> s.id().equals(depend.value().value())).findFirst().ifPresent(other -> {
				List<EffectiveNode> without = service.nodes().stream().filter(n -> !other.nodes().contains(n)).toList();
				// Pacemaker waits for the whole clone, whichever instance is named.
				if (!without.isEmpty() && !(other.isPerNode() && Stacks.resources(effective(cluster)).isPresent())) {
					report(Code.DEPENDENCY_STAYS, depend.value().origin().element(), Literals.SETTING__VALUES, service.name().value(), Wording.nodes(without), other.id(), Wording.nodes(other.nodes()));
				}
			}));
		}
	}
}
