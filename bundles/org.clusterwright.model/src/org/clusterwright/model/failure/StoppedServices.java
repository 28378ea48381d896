package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** Keeps predictions from giving good news of the services that never start. */
final class StoppedServices {
	private final Map<EffectiveService, NeverStarts.Stopped> byService = new IdentityHashMap<>();
	/** For the clones and bundles that have no fate otherwise. */
	private final List<EffectiveService> standIns = new ArrayList<>();

	StoppedServices(EffectiveCluster cluster, Workloads workloads, List<NeverStarts.Stopped> all) {
		// Without a CIB, Recovery follows the dependencies itself.
		for (NeverStarts.Stopped stopped : all) {
			if (!stopped.isService() || workloads.schedule().isEmpty()) {
				continue;
			}
			CibResource first = workloads.schedule().get().graph.resource(stopped.resources().getFirst()).orElseThrow();
			List<Workloads.Load> loads = workloads.all().stream().filter(load -> load.primitives().contains(first))
					.toList();
			loads.forEach(load -> byService.putIfAbsent(load.service(), stopped));
			if (loads.isEmpty()) {
				standIns.add(ConfiguredLoads.standIn(cluster, first.top()));
				byService.put(standIns.getLast(), stopped);
			}
		}
	}

	/** A clause, if the service never starts. */
	Optional<String> obstacle(EffectiveService service) {
		return Optional.ofNullable(byService.get(service)).map(stopped -> stopped.subject()
				.equals(service.name().value()) ? "never started, even without a failure"
						: stopped.resources().getFirst() + " cannot run, even without a failure");
	}

	/** @param resources where the failure leaves them */
	List<Fate> correct(List<Fate> fates, List<PlacedResource> resources) {
		if (byService.isEmpty()) {
			return fates;
		}
		Map<String, List<EffectiveNode>> hosts = new HashMap<>();
		resources.forEach(resource -> hosts.put(resource.id(), resource.on()));
		List<Fate> all = new ArrayList<>(fates);
		for (EffectiveService standIn : standIns) {
			Optional<Fate> own = all.stream().filter(fate -> fate.name().equals(standIn.name().value())).findFirst();
			own.ifPresent(all::remove);
			all.add(new Fate(standIn, Fate.Kind.UNAFFECTED, Optional.empty(), own.map(Fate::on).orElse(List.of()),
					own.map(Fate::atMillis).orElse(0L), ""));
		}
		all.replaceAll(fate -> correct(fate, hosts));
		return List.copyOf(all);
	}

	private Fate correct(Fate fate, Map<String, List<EffectiveNode>> hosts) {
		NeverStarts.Stopped stopped = byService.get(fate.service());
		if (stopped == null || fate.kind().compareTo(Fate.Kind.DOWN) > 0) {
			return fate;
		}
		// With fewer nodes, all that a resource needs may end up on one.
		if (!fate.on().isEmpty()
				&& stopped.resources().stream().noneMatch(id -> hosts.getOrDefault(id, List.of()).isEmpty())) {
			return fate.kind() == Fate.Kind.UNREACHABLE ? fate : new Fate(fate.service(), Fate.Kind.STARTED,
					Optional.empty(), fate.on(), fate.atMillis(), "it does not run without this failure");
		}
		return new Fate(fate.service(), Fate.Kind.DOWN, Optional.empty(), List.of(), 0,
				obstacle(fate.service()).orElseThrow());
	}

	/** A service that only a failure lets start has not survived that failure. */
	Prediction limit(Prediction prediction) {
		if (byService.isEmpty() || prediction.verdict().isWorseThan(Verdict.FAILOVER)) {
			return prediction;
		}
		return prediction.asOutage("Without this failure, "
				+ Phrases.listed(byService.values().stream().map(NeverStarts.Stopped::subject).sorted())
				+ " would not run at all.");
	}
}
