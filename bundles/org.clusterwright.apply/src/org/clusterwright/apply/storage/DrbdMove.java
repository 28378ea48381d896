package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;

/**
 * How the design changes the hosts of a DRBD resource.
 *
 * @param gone    the hosts that a node's file has and the design lacks, by their names in DRBD
 * @param coming  the hosts that get a copy, or whose copy an interrupted apply has begun
 * @param staying the others
 */
record DrbdMove(ReplicatedResource resource, List<String> gone, List<ReplicaHost> coming, List<ReplicaHost> staying) {
	/** Empty if the resource is new, or keeps its hosts. */
	static Optional<DrbdMove> of(StorageSite site, Draft draft, ReplicatedResource resource) {
		Set<String> designed = resource.hosts().stream().map(host -> host.name().value()).collect(Collectors.toSet());
		List<Set<String>> installed = resource.hosts().stream()
				.map(host -> site.on(host.node()).drbd().hosts(resource.name().value()).keySet())
				.filter(hosts -> !hosts.isEmpty()).collect(Collectors.toCollection(ArrayList::new));
		if (installed.isEmpty() && site.managed().hasDrbd(resource.name().value())) {
			// None of the new hosts has a file for it, so none of them has its data.
			draft.previous().stream().flatMap(old -> old.cluster().replication().resources().stream())
					.filter(old -> old.name().value().equals(resource.name().value()))
					.map(old -> old.hosts().stream().map(host -> host.name().value()).collect(Collectors.toSet()))
					.forEach(installed::add);
		}
		Set<String> gone = new TreeSet<>();
		installed.forEach(gone::addAll);
		gone.removeAll(designed);
		List<ReplicaHost> coming = new ArrayList<>();
		List<ReplicaHost> staying = new ArrayList<>();
		for (ReplicaHost host : resource.hosts()) {
			boolean isNew = installed.stream().anyMatch(hosts -> !hosts.contains(host.name().value()));
			(isNew || new CopyMarks(site, draft).isMovingTo(resource, host.node()) ? coming : staying).add(host);
		}
		return gone.isEmpty() && coming.isEmpty() ? Optional.empty()
				: Optional.of(new DrbdMove(resource, List.copyOf(gone), coming, staying));
	}

	String name() {
		return resource.name().value();
	}

	static List<EffectiveNode> nodes(List<ReplicaHost> hosts) {
		return hosts.stream().map(ReplicaHost::node).toList();
	}

	static List<String> names(List<ReplicaHost> hosts) {
		return nodes(hosts).stream().map(StorageSite::name).toList();
	}

	/** The design's name for a host that is gone, which is its host name without the domain. */
	static String shortName(String host) {
		return host.split("\\.")[0];
	}
}
