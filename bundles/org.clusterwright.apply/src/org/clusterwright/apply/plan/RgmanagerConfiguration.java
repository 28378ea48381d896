package org.clusterwright.apply.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;

/** What rgmanager reads of a cluster.conf. Nodes have cman's names. */
record RgmanagerConfiguration(CibElement section, List<String> nodes, List<RgmanagerResource> services) {
	static RgmanagerConfiguration of(CibElement cluster) {
		CibElement section = cluster.copy().section("rm");
		CibElement definitions = section.section("resources");
		return new RgmanagerConfiguration(section, cluster.all("clusternode").map(node -> node.get("name")).toList(),
				section.children().stream().filter(child -> child.tag().matches("service|vm"))
						.map(service -> RgmanagerResource.of(service, definitions, "")).toList());
	}

	boolean isDisabled() {
		return CibElement.isTrue(section.get("disabled"));
	}

	boolean runsServices() {
		return !isDisabled() && !services.isEmpty();
	}

	Duration pollInterval() {
		String seconds = section.get("status_poll_interval");
		return Duration.ofSeconds(seconds.matches("\\d{1,6}") ? Long.parseLong(seconds) : 10);
	}

	Optional<RgmanagerResource> service(String id) {
		return services.stream().filter(service -> service.id().equals(id)).findFirst();
	}

	List<String> allowedNodes(RgmanagerResource service) {
		return section.all("failoverdomain").filter(domain -> domain.get("name").equals(service.get("domain"))
				&& CibElement.isTrue(domain.get("restricted"))).findFirst()
				.map(domain -> domain.children().stream().map(member -> member.get("name")).toList()).orElse(nodes);
	}

	/** What has to run before a service starts, the nearest first. */
	List<RgmanagerResource> dependencies(RgmanagerResource service) {
		return Stream.iterate(service(service.dependency()), Optional::isPresent,
				next -> service(next.orElseThrow().dependency())).limit(services.size()).map(Optional::orElseThrow)
				.distinct().toList();
	}
}
