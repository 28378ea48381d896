package org.clusterwright.core.diagram;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Statements;

/** Where guests normally run: with the file system of their images, else on their preferred node, else the best of their failover domain, else the first that has their disks. */
final class GuestHomes {
	private final Map<Guest, FailoverDomain> domains = new HashMap<>();
	private final Map<Guest, EffectiveNode> stated = new HashMap<>();
	private final EffectiveCluster cluster;
	private final MountHomes mounts;

	GuestHomes(EffectiveCluster cluster) {
		this.cluster = cluster;
		mounts = new MountHomes(cluster);
		Statements.all(cluster.design(), VmService.class).forEach(vm -> domains.put(vm.getGuest(), vm.getDomain()));
		cluster.services().all().stream().filter(EffectiveService::isStated)
				.forEach(s -> s.guest().ifPresent(guest -> s.preferred().ifPresent(node -> stated.put(guest, node))));
	}

	Optional<EffectiveNode> of(EffectiveGuest guest) {
		return mounts.of(guest).or(() -> guest.preferred().map(Effective::value)).or(() -> bestMember(guest))
				.or(() -> Optional.ofNullable(stated.get(guest.design())).filter(guest.nodes()::contains)).or(() -> guest.nodes().stream().findFirst());
	}

	private Optional<EffectiveNode> bestMember(EffectiveGuest guest) {
		return Stream.ofNullable(domains.get(guest.design())).flatMap(d -> Statements.all(d, DomainMember.class).stream())
				.sorted(Comparator.comparing(DomainMember::getPriority, Comparator.nullsFirst(Comparator.naturalOrder())))
				.flatMap(member -> guest.nodes().stream().filter(n -> n.design() == member.getNode())).findFirst();
	}

	/** A guest that the cluster does not run is drawn on one node only, since it fails over to none. */
	boolean isShownOn(EffectiveGuest guest, EffectiveNode node) {
		return isProtected(guest) || of(guest).or(() -> guest.nodes().stream().findFirst()).orElse(node) == node;
	}

	String label(EffectiveGuest guest) {
		return guest.name().value() + (isProtected(guest) ? "" : " (no failover)");
	}

	private boolean isProtected(EffectiveGuest guest) {
		return GuestServices.runner(cluster, guest.design()).isPresent()
				|| !GuestServices.areKnown(cluster.design());
	}
}
