package org.clusterwright.core.runbook;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** Where services and guests run. */
public final class Placement {
	private Placement() {
	}

	/** The nodes that may run a service and have its disks, the one that it normally runs on first. */
	public static List<EffectiveNode> nodes(RunbookCluster site, EffectiveService service) {
		Map<EffectiveNode, Long> priorities = new HashMap<>();
		service.domain().ifPresent(name -> site.cluster().services().domains().stream().filter(d -> d.name().value().equals(name.value())).flatMap(d -> d.members().stream())
				.forEach(m -> priorities.put(m.node(), m.priority().map(p -> p.value()).orElse(1L))));
		Optional<EffectiveService> store = guest(site, service).flatMap(guest -> store(site, guest));
		Optional<EffectiveNode> preferred = store.flatMap(EffectiveService::preferred).or(service::preferred).or(() -> guest(site, service).flatMap(EffectiveGuest::preferred).map(p -> p.value()));
		List<EffectiveNode> reached = site.cluster().storageStart().reachedFrom(service);
		service.nodes().stream().filter(n -> site.cluster().services().isRivalsHome(service, n)).forEach(n -> priorities.put(n, Long.MAX_VALUE));
		preferred.ifPresent(n -> priorities.put(n, 0L));
		return service.nodes().stream().filter(reached::contains).sorted(Comparator.comparingLong(n -> priorities.getOrDefault(n, Long.MAX_VALUE - 1))).toList();
	}

	public static Optional<EffectiveGuest> guest(RunbookCluster site, EffectiveService service) {
		return site.cluster().guests().all().stream().filter(g -> service.isVm() && g.name().value().equals(service.name().value())).findFirst();
	}

	/** The service that mounts a guest's images on one node at a time. */
	static Optional<EffectiveService> store(RunbookCluster site, EffectiveGuest guest) {
		DataPlaces places = DataPlaces.of(site.cluster());
		return places.storesOf(guest).stream().flatMap(mount -> places.servicesOf(mount).stream()).findFirst();
	}

	/** Whether it is a guest that goes wherever the file system of its images goes. Moved by itself, it may only stop. */
	public static boolean followsStore(RunbookCluster site, EffectiveService service) {
		return guest(site, service).flatMap(guest -> store(site, guest)).isPresent();
	}

	public static List<EffectiveService> guests(RunbookCluster site) {
		return site.cluster().services().all().stream().filter(EffectiveService::isVm).toList();
	}

	/** What normally runs on a node and can run elsewhere. */
	public static List<EffectiveService> movable(RunbookCluster site, EffectiveNode node) {
		return site.cluster().services().all().stream().filter(s -> s.nodes().contains(node)).filter(s -> nodes(site, s).indexOf(node) == 0 && nodes(site, s).size() > 1).toList();
	}

	/** Whether a running guest can go from node to node, for which root needs SSH. */
	public static boolean migrates(RunbookCluster site) {
		return guests(site).stream().anyMatch(s -> nodes(site, s).size() > 1);
	}
}
