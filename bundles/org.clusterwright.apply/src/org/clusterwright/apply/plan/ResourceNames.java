package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.StepBuilder;

/** Tells a step which services, or parts of them, loading the design's CIB deletes, starts and promotes. */
final class ResourceNames {
	private final LiveCib cib;
	private final Map<String, List<CibElement>> wanted;

	ResourceNames(LiveCib cib) {
		this.cib = cib;
		wanted = byService(cib.design());
	}

	private Map<String, List<CibElement>> byService(CibElement root) {
		Map<String, List<CibElement>> services = new LinkedHashMap<>();
		root.configuration().section("resources").all().stream().filter(r -> r.tag().matches("primitive|bundle"))
				.forEach(resource -> services.computeIfAbsent(cib.serviceName(resource.topResource().id()),
						_ -> new ArrayList<>()).add(resource));
		return services;
	}

	/** A service that keeps its name, or one of its resources, is not deleted. */
	void addDeletions(StepBuilder step, CibElement before) {
		Set<String> kept = cib.design().configuration().byId().keySet();
		byService(before).forEach((service, resources) -> {
			List<CibElement> gone = resources.stream().filter(resource -> !kept.contains(resource.id())).toList();
			if (gone.size() == resources.size() && !wanted.containsKey(service) && !gone.getFirst().isFenceDevice()) {
				step.deletes(service);
			} else {
				gone.forEach(resource -> step.deletesPart(part(resource, service)));
			}
		});
	}

	/** A service that is interrupted comes back anyway, so it is left out. */
	void addStarts(StepBuilder step, List<ResourceChange> changes) {
		List<String> interrupted = ResourceChange.interruptedServices(changes);
		Set<String> starting = changes.stream().filter(change -> change.kind() == ResourceChange.Kind.START
				&& !interrupted.contains(change.service())).map(ResourceChange::resource).collect(Collectors.toSet());
		addStarts(step, resource -> starting.contains(resource.id()));
	}

	void addStarts(StepBuilder step, Predicate<CibElement> starts) {
		wanted.forEach((service, resources) -> {
			List<CibElement> starting = resources.stream().filter(starts).filter(r -> !r.isFenceDevice()).toList();
			if (starting.size() == resources.size()) {
				step.starts(service);
			} else {
				starting.forEach(resource -> step.starts(part(resource, service)));
			}
		});
	}

	/** A new promotable clone has no scores until its agent runs, so the simulator cannot show its promotion. */
	void addFirstPromotions(StepBuilder step, Collection<String> known) {
		wanted.forEach((service, resources) -> resources.stream()
				.filter(r -> !known.contains(r.id()) && !CibPush.isDisabled(r) && isPromotable(r.topResource()))
				.findFirst().ifPresent(_ -> step.promotes(service)));
	}

	static boolean isPromotable(CibElement top) {
		return top.tag().equals("master")
				|| top.pair("meta_attributes", "promotable").filter(p -> CibElement.isTrue(p.get("value"))).isPresent();
	}

	private static String part(CibElement resource, String service) {
		return resource.id().equals(service) || resource.isFenceDevice() ? resource.id()
				: resource.id() + " in " + service;
	}
}
