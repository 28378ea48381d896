package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.effective.StorageStart;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.validation.Check;

/** The order in which the cluster really starts a service's resources, against what each of them needs. Stated groups are checked in the CIB. */
public class ResourceOrderChecks extends DslChecks {
	private static final Set<String> MOUNTS = Set.of("fs", "clusterfs", "netfs");
	private static final Set<String> NO_PROGRAMS = Set.of("fs", "clusterfs", "netfs", "lvm", "drbd", "ip", "nfsclient", "nfsexport", "nfsserver", "agent", "portblock");

	@Check
	public void whatIsNeededStartsFirst(Cluster cluster) {
		EffectiveCluster effective = effective(cluster).withoutStated();
		for (EffectiveService service : effective.services().all()) {
			List<EffectiveResource> order = service.inStartOrder();
			for (int i = 0; i < order.size(); i++) {
				EffectiveResource resource = order.get(i);
				List<EffectiveResource> later = order.subList(i + 1, order.size());
				List<EffectiveResource> late = later.stream().filter(l -> needs(effective, resource, l)).toList();
				if (!late.isEmpty()) {
					// One mistake upsets the order of all that follows, so the first is enough.
					List<EffectiveResource> right = rightOrder(effective, late, resource);
					report(Code.STARTS_TOO_EARLY, resource.design(), Literals.NAMED__NAME, resource.text(),
							Wording.list(late.stream().map(EffectiveResource::text).toList()),
							Wording.nested(right.stream().map(EffectiveResource::text).toList()),
							FixArg.of("types", right.stream().map(EffectiveResource::type).toList()),
							FixArg.of("names", right.stream().map(r -> r.name().value()).toList()));
					break;
				}
				List<EffectiveResource> mounts = later.stream().filter(l -> MOUNTS.contains(l.type())).toList();
				if (isProgramBeforeMounts(effective, order, i)) {
					List<EffectiveResource> right = Stream.concat(mounts.stream(), Stream.of(resource)).toList();
					reportValue(Code.PROGRAM_BEFORE_MOUNT, holdsData(effective, service, resource, mounts) ? Severity.ERROR : Severity.WARNING,
							Effective.set("", resource.design(), Literals.NAMED__NAME), resource.design(), resource.text(), Wording.list(mounts.stream().map(EffectiveResource::text).toList()),
							FixArg.of("types", right.stream().map(EffectiveResource::type).toList()), FixArg.of("names", right.stream().map(r -> r.name().value()).toList()));
					break;
				}
			}
		}
	}

	/** Whether one of the mounts is known to hold data of the program. */
	private static boolean holdsData(EffectiveCluster cluster, EffectiveService service, EffectiveResource program, List<EffectiveResource> mounts) {
		List<String> paths = new ArrayList<>();
		DataPlaces places = DataPlaces.of(cluster);
		EffectiveResource defined = cluster.services().definition(program);
		places.of(service).stream().map(DataPlace::path).filter(path -> EcoreUtil.isAncestor(defined.design(), path.origin().element())).forEach(path -> paths.add(path.value()));
		cluster.stack().agentNeeds(cluster, defined).ifPresent(agent -> paths.addAll(StrandedData.usualDirectories(agent.agent())));
		List<String> points = mounts.stream().flatMap(mount -> cluster.services().definition(mount).parameter("mountpoint").stream()).map(point -> DataPlaces.plain(point.value().value())).toList();
		return paths.stream().flatMap(path -> places.mountsOf(path).stream()).anyMatch(mount -> points.contains(mount.point()));
	}

	private static boolean isProgramBeforeMounts(EffectiveCluster cluster, List<EffectiveResource> order, int index) {
		return order.stream().skip(index + 1).anyMatch(r -> MOUNTS.contains(r.type()))
				&& order.stream().limit(index).noneMatch(r -> MOUNTS.contains(r.type()))
				&& isProgram(cluster, cluster.services().definition(order.get(index)));
	}

	/** Whether a resource may be an application that uses its siblings, and has no problem of order here. */
	public static boolean mayUseSiblings(EffectiveCluster cluster, List<EffectiveResource> order, int index) {
		EffectiveResource resource = order.get(index);
		boolean isStorage = cluster.storageStart().part(resource)
				.filter(part -> cluster.stack().programs().storage().contains(part.name())).isPresent();
		return !NO_PROGRAMS.contains(resource.type()) && !isStorage
				&& !isProgramBeforeMounts(cluster, order, index) && order.stream().skip(index + 1)
						.noneMatch(later -> needs(cluster, resource, later) || needs(cluster, later, resource));
	}

	private static boolean needs(EffectiveCluster cluster, EffectiveResource resource, EffectiveResource other) {
		if (cluster.storageStart().part(other).filter(cluster.storageStart().needs(resource)::contains).isPresent()) {
			return true;
		}
		Services services = cluster.services();
		// What a program holds is meant for it; of what stands beside it nobody knows.
		if ((MOUNTS.contains(other.type()) || other.type().equals("lvm")) && resource.tree().anyMatch(other::equals) && isProgram(cluster, services.definition(resource))) {
			return true;
		}
		List<Parameter> parameters = services.definition(resource).parameters();
		if (other.type().equals("ip")) {
			return Parameter.find(parameters, "listen-address").filter(a -> a.value().value().equals(other.name().value().replaceFirst("/[0-9]+$", ""))).isPresent();
		}
		return MOUNTS.contains(other.type()) && services.definition(other).parameter("mountpoint")
				.filter(m -> parameters.stream().anyMatch(p -> (p.value().value() + (p.key().equals("mountpoint") ? "" : "/")).startsWith(m.value().value() + "/"))).isPresent();
	}

	/** A daemon that works with the data of its service. What only prepares storage, like a script that nobody knows, may well start before it, and NFS exports what comes later. */
	private static boolean isProgram(EffectiveCluster cluster, EffectiveResource defined) {
		if (!defined.type().equals("script")) {
			return !NO_PROGRAMS.contains(defined.type());
		}
		return defined.parameter("file").map(f -> cluster.catalog().resourceAgents().program(f.value().value().replaceFirst(".*/", ""))).filter(p -> !p.packages().isEmpty() && !p.packages().contains("nfs-utils"))
				.isPresent();
	}

	private static List<EffectiveResource> rightOrder(EffectiveCluster cluster, List<EffectiveResource> late,
			EffectiveResource resource) {
		List<EffectiveResource> order = new ArrayList<>();
		Set<EffectiveResource> left = new LinkedHashSet<>(late);
		while (!left.isEmpty()) {
			EffectiveResource next = left.stream().filter(r -> left.stream().noneMatch(o -> o != r && needs(cluster, r, o))).findFirst().orElse(left.iterator().next());
			left.remove(next);
			order.add(next);
		}
		order.add(resource);
		return order;
	}

	/** Clients that find the address but not the export get errors instead of waiting. */
	@Check
	public void addressComesAfterExports(Cluster cluster) {
		for (EffectiveService service : effective(cluster).services().all()) {
			// Outside a group, the order may be open.
			List<EffectiveResource> order = service.design() instanceof ResourceStatement stated && stated.getAgent() != null ? List.of() : service.inStartOrder();
			for (EffectiveResource ip : order.stream().filter(r -> r.type().equals("ip")).toList()) {
				order.subList(order.indexOf(ip), order.size()).stream().filter(r -> Set.of("nfsclient", "nfsexport", "exportfs").contains(r.type())).findFirst()
						.ifPresent(e -> report(Code.ADDRESS_BEFORE_EXPORT, ip.design(), Literals.NAMED__NAME, ip.name().value(), e.text()));
			}
		}
	}

	/** Devices are numbered in the order of the resources, so after a change a path may be that of another resource than the one started around it. */
	@Check
	public void deviceIsOfTheReplicaAround(Cluster cluster) {
		EffectiveCluster effective = effective(cluster).withoutStated();
		StorageStart storage = effective.storageStart();
		for (EffectiveService service : effective.services().all()) {
			for (EffectiveResource resource : service.inStartOrder()) {
				storage.needs(resource).stream().filter(p -> p.type().equals("drbd") && !storage.startedBy(service).contains(p)).findFirst()
						.ifPresent(missing -> replicaAround(effective, service, resource).ifPresent(around -> report(Code.DRBD_OTHER_DEVICE, resource.design(), Literals.NAMED__NAME,
								resource.text(), missing.name(), around.name().value(), around.volume().device().value())));
			}
		}
	}

	/** The DRBD resource that a resource is nested in. */
	public static Optional<ReplicatedResource> replicaAround(EffectiveCluster cluster, EffectiveService service, EffectiveResource resource) {
		return service.inStartOrder().stream().filter(r -> r.type().equals("drbd") && r.tree().anyMatch(x -> x.design() == resource.design())).flatMap(r -> cluster.storageStart().part(r).stream())
				.flatMap(p -> cluster.replication().resources().stream().filter(r -> r.name().value().equals(p.name()))).findFirst();
	}
}
