package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Companions;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Whether a service finds its data after a failover. */
public class ServiceDataChecks extends DslChecks {

	@Check
	public void dataMovesWithItsService(Cluster design) {
		EffectiveCluster cluster = effective(design);
		DataPlaces places = DataPlaces.of(cluster);
		// A cluster that mounts nothing gets its data in a way that the design does not show.
		if (places.mounts().isEmpty()) {
			return;
		}
		for (EffectiveService service : cluster.services().all()) {
			if (!service.isVm() && service.nodes().size() > 1) {
				places.of(service).stream().filter(place -> place.kind() != DataPlace.Kind.DEVICE)
						.forEach(place -> check(cluster, service, place));
			}
		}
	}

	private void check(EffectiveCluster cluster, EffectiveService service, DataPlace place) {
		DataPlaces places = DataPlaces.of(cluster);
		List<DataMount> holders = places.mountsOf(place.path().value());
		if (holders.stream().anyMatch(mount -> mount.isShared() || follows(cluster, mount, service))) {
			return;
		}
		Optional<DataMount> own = places.mounts().stream()
				.filter(mount -> places.servicesOf(mount).stream().anyMatch(owner -> owner == service)).findFirst();
		// Where it only lacks a tie to another service's mount, the check of constraints says so.
		if (own.isEmpty() && !holders.isEmpty()) {
			return;
		}
		DataMount advised = own
				.or(() -> places.mounts().stream().filter(mount -> follows(cluster, mount, service)).findFirst())
				.or(() -> places.mounts().stream().filter(DataMount::isShared).findFirst())
				.orElse(places.mounts().getFirst());
		reportOrigin(Code.DATA_STAYS_BEHIND, place.path().origin(), Arg.of("path", place.path().value()),
				service.name().value(), Arg.of("mount", advised.point()));
	}

	private static boolean follows(EffectiveCluster cluster, DataMount mount, EffectiveService service) {
		return DataPlaces.of(cluster).servicesOf(mount).stream().anyMatch(
				owner -> owner.design() == service.design() || Companions.in(cluster).areTied(service, owner));
	}
}
