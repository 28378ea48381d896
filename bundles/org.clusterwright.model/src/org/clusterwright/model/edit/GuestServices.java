package org.clusterwright.model.edit;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The statement that has the cluster run a guest. */
public final class GuestServices {
	private static final String RUNS_WITH = "runs-with";

	private record Runners(Map<String, EObject> byGuest) {
	}

	private GuestServices() {
	}

	/** The guest's {@code vm}, or the resource that names it. Absent if the cluster does not run the guest. */
	public static Optional<EObject> runner(EffectiveCluster cluster, Guest guest) {
		return Optional.ofNullable(cluster.theme(Runners.class, () -> runners(cluster)).byGuest().get(guest.getName()));
	}

	/** False if an import has not read the cluster's resources, which may then run or use anything. */
	public static boolean areKnown(Cluster design) {
		return Settings.list(design, Unimported.KEY).stream().map(Effective::value)
				.noneMatch(List.of(Unimported.CIB.word(), Unimported.CLUSTER_CONF.word())::contains);
	}

	private static Runners runners(EffectiveCluster cluster) {
		Map<String, EObject> found = new HashMap<>();
		Statements.all(cluster.design(), VmService.class).stream().filter(vm -> vm.getGuest() != null)
				.forEach(vm -> found.putIfAbsent(vm.getGuest().getName(), vm));
		if (Statements.all(cluster.design(), Guest.class).stream().map(Guest::getName).allMatch(found::containsKey)) {
			return new Runners(found);
		}
		Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(resource -> resource.agent().endsWith(":VirtualDomain"))
				.forEach(resource -> Stream.concat(resource.parameter("config").stream(), Stream.of(resource.id()))
						.forEach(name -> found.putIfAbsent(name.replaceAll(".*/|\\.xml$", ""),
								resource.element().origin().element())));
		return new Runners(found);
	}

	public static Optional<VmService> vm(Guest guest) {
		return Statements.all((Cluster) guest.eContainer(), VmService.class).stream()
				.filter(vm -> vm.getGuest() == guest).findFirst();
	}

	/**
	 * Adds a {@code vm} with the recovery settings of the design's last one. It runs with the file system of its images
	 * if that fails over, and otherwise on the node that the guest prefers.
	 */
	public static VmService add(Guest guest) {
		Cluster design = (Cluster) guest.eContainer();
		VmService vm = DesignFactory.eINSTANCE.createVmService();
		Statements.all(design, VmService.class).reversed().stream().limit(1)
				.flatMap(last -> Statements.all(last, Setting.class).stream())
				.filter(setting -> String.valueOf(setting.getKey())
						.matches("autostart|recovery|max-restarts|restart-expire-time|path|ping|.*-timeout"))
				.forEach(setting -> vm.getStatements().add(EcoreUtil.copy(setting)));
		vm.setGuest(guest);
		Insertions.put(design, vm);
		EffectiveCluster cluster = Stacks.effective(design);
		// rgmanager cannot wait for the storage of a guest. Pacemaker would only keep the new guest stopped.
		if (Stacks.resources(cluster).isPresent()) {
			Parameters.unset(vm, "autostart");
		}
		Collection<String> stores = stores(cluster, guest).values();
		if (stores.isEmpty()) {
			cluster.guests().of(guest).flatMap(known -> known.preferred().map(Effective::value)
					.or(() -> known.nodes().stream().findFirst())).ifPresent(node -> prefer(vm, node.design()));
			return vm;
		}
		stores.forEach(store -> follow(vm, store));
		// Another preference would pull the file system along, with all its guests.
		Statements.all(design, Service.class).stream().filter(store -> stores.contains("service:" + store.getName()))
				.findFirst().ifPresent(store -> vm.setDomain(store.getDomain()));
		return vm;
	}

	/**
	 * What {@code runs-with} calls the file systems that fail over with a guest's images, by the IDs of their mounts.
	 * Empty without Pacemaker. A mount in a later branch of its service has no such name.
	 */
	public static Map<String, String> stores(EffectiveCluster cluster, Guest guest) {
		Map<String, String> references = new LinkedHashMap<>();
		DataPlaces places = DataPlaces.of(cluster);
		for (DataMount store : cluster.guests().of(guest).map(places::storesOf).orElse(List.of())) {
			Optional<CibResource> mount = Stacks.resources(cluster).flatMap(graph -> graph.resource(store.id()));
			if (mount.isEmpty()) {
				continue;
			}
			for (EffectiveService service : places.servicesOf(store)) {
				if (service.isStated()) {
					references.put(store.id(), "service:" + store.id());
				} else if (cluster.stack().resourceIds(cluster, service).indexOf(mount.get().top().id()) == 0) {
					references.put(store.id(), service.reference());
				}
			}
		}
		return references;
	}

	/** @param store the service that mounts the guest's images on one node at a time, as {@code service:NAME} */
	public static void follow(VmService vm, String store) {
		Parameters.set(vm, RUNS_WITH, Stream.concat(Settings.list(vm, RUNS_WITH).stream().map(Effective::value),
				Stream.of(store)).distinct().map(Parameters::text).toList());
		restartOnMove(vm);
	}

	public static void restartOnMove(VmService vm) {
		Parameters.set(vm, "migrate", "restart");
	}

	/** Puts a guest into a failover domain that has this node first, and all others that have its disks. */
	public static void prefer(VmService vm, Node node) {
		Cluster design = (Cluster) vm.eContainer();
		EffectiveCluster cluster = Stacks.effective(design);
		Set<Node> nodes = new LinkedHashSet<>(List.of(node));
		FailoverDomain old = vm.getDomain();
		if (old != null && old.isRestricted()) {
			nodes.addAll(members(old));
		} else {
			cluster.guests().of(vm.getGuest()).ifPresent(guest -> guest.nodes()
					.forEach(one -> nodes.add(one.design())));
		}
		boolean isRestricted = nodes.size() < cluster.nodes().size();
		boolean noFailback = old == null || old.isNoFailback();
		vm.setDomain(Statements.all(design, FailoverDomain.class).stream()
				.filter(one -> one.isOrdered() && (one.isRestricted() || !isRestricted))
				.filter(one -> old == null || one.isNoFailback() == noFailback)
				.filter(one -> Set.copyOf(members(one)).equals(nodes) && members(one).getFirst() == node).findFirst()
				.orElseGet(() -> addDomain(design, List.copyOf(nodes), noFailback)));
	}

	private static List<Node> members(FailoverDomain domain) {
		return Statements.all(domain, DomainMember.class).stream().filter(member -> member.getNode() != null)
				.sorted(Comparator.comparing(member -> Objects.requireNonNullElse(member.getPriority(), 1L)))
				.map(DomainMember::getNode).toList();
	}

	private static FailoverDomain addDomain(Cluster design, List<Node> nodes, boolean noFailback) {
		FailoverDomain domain = DesignFactory.eINSTANCE.createFailoverDomain();
		domain.setName(NextFree.unused(design, Literals.FAILOVER_DOMAIN, "prefer_" + nodes.getFirst().getName()));
		domain.setOrdered(true);
		domain.setRestricted(true);
		domain.setNoFailback(noFailback);
		for (Node node : nodes) {
			DomainMember member = DesignFactory.eINSTANCE.createDomainMember();
			member.setNode(node);
			member.setPriority(domain.getStatements().size() + 1L);
			domain.getStatements().add(member);
		}
		return Insertions.put(design, domain);
	}
}
