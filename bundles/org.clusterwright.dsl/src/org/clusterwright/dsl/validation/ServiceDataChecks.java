package org.clusterwright.dsl.validation;

import java.util.List;

import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.validation.Check;

/** Whether a service finds its data after a failover. */
public class ServiceDataChecks extends DslChecks {

	@Check
	public void dataMovesWithItsService(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveService service : cluster.services().all()) {
			StrandedData.of(cluster, service).forEach(place -> check(cluster, service, place));
		}
	}

	private void check(EffectiveCluster cluster, EffectiveService service, StrandedData.Place place) {
		DataPlaces places = DataPlaces.of(cluster);
		List<DataMount> own = StrandedData.mountsOf(cluster, service);
		boolean mountsAny = own.stream().flatMap(mount -> places.servicesOf(mount).stream())
				.anyMatch(owner -> owner.design() == service.design());
		// Where it only lacks a tie to another service's mount, the check of constraints says so.
		if (!mountsAny && !places.mountsOf(place.path().value()).isEmpty() && Stacks.resources(cluster).isPresent()) {
			return;
		}
		// Only a mount of its own can move to the data; other services may need the others where they are.
		List<String> advised = own.stream().limit(place.isUsual() && !mountsAny ? 0 : 1).map(DataMount::point).toList();
		reportOrigin(Code.DATA_STAYS_BEHIND, place.isCertain() ? Severity.ERROR : Severity.WARNING,
				place.path().origin(), Arg.of("path", place.path().value()), service.name().value(),
				FixArg.of("service", List.of(service.name().value())),
				FixArg.of(place.isUsual() ? "spare-mount" : "mount", advised));
	}
}
