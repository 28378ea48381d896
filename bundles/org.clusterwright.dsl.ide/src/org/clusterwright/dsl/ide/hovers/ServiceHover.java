package org.clusterwright.dsl.ide.hovers;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.eclipse.emf.ecore.EObject;

/** rgmanager's failover domains, services and resources. */
final class ServiceHover {
	private ServiceHover() {
	}

	static String domain(FailoverDomain design, EffectiveCluster cluster, HoverCardBuilder facts) {
		cluster.services().domains().stream().filter(d -> d.design() == design).findFirst().ifPresent(domain -> {
			facts.add("Members", domain.members().stream().map(m -> m.node().name().value() + m.priority().map(p -> " (" + p.value() + ")").orElse("")).collect(Collectors.joining(", ")));
			facts.add("Ordered", domain.ordered().value() ? "yes: the lowest priority number is preferred" : "no", domain.ordered().origin());
			facts.add("Restricted", domain.restricted().value() ? "yes: only on its members" : "no: runs elsewhere if no member is available", domain.restricted().origin());
			facts.add("Failback", domain.noFailback().value() ? "no: stays where it is" : "yes: moves back to the preferred node", domain.noFailback().origin());
			facts.add("Used by", cluster.services().all().stream().filter(s -> s.domain().filter(d -> d.value().equals(domain.name().value())).isPresent())
					.map(s -> (s.isVm() ? "vm " : "service ") + s.name().value()).collect(Collectors.joining(", ")));
		});
		return "Nodes on which a service may run";
	}

	static String service(Block design, EffectiveCluster cluster, HoverCardBuilder facts) {
		List<EffectiveService> instances = cluster.services().instances(design);
		if (design instanceof Service service && service.isPerNode()) {
			instances.forEach(s -> facts.add("On " + s.nodes().get(0).name().value(), s.id() + s.domain().map(d -> " in " + d.value()).orElse("")));
		} else {
			instances.forEach(s -> facts.add("Failover domain", s.domain()));
		}
		instances.stream().findFirst().ifPresent(s -> about(s, facts));
		return design instanceof org.clusterwright.model.design.VmService ? "A guest managed by " + cluster.stack().programs().services() : "A service managed by " + cluster.stack().programs().services();
	}

	private static void about(EffectiveService service, HoverCardBuilder facts) {
		service.parameters().forEach(p -> facts.add(p.key(), p.value()));
		facts.add("Start order", service.inStartOrder().stream().map(EffectiveResource::text).collect(Collectors.joining(", ")));
	}

	static String resource(EObject design, EffectiveCluster cluster, HoverCardBuilder facts) {
		java.util.stream.Stream.concat(cluster.services().shared().stream(), cluster.services().all().stream().flatMap(s -> s.resources().stream())).flatMap(ServiceHover::flat)
				.filter(r -> r.design() == design).findFirst().ifPresent(resource -> {
					EffectiveResource shown = resource.isReference() ? cluster.services().shared().stream()
							.filter(r -> r.type().equals(resource.type()) && r.name().value().equals(resource.name().value())).findFirst().orElse(resource) : resource;
					facts.add("Agent", cluster.catalog().resourceAgents().agentName(resource.type()).orElse(""));
					shown.parameters().forEach(p -> facts.add(p.key(), p.value()));
					facts.add("Needs", cluster.catalog().resourceAgents().of(resource.type()).map(a -> String.join(", ", a.required())).orElse(""), "the agent's metadata");
				});
		return "A resource managed by " + cluster.stack().programs().services() + "; nested resources start after it and stop before it";
	}

	private static java.util.stream.Stream<EffectiveResource> flat(EffectiveResource resource) {
		return java.util.stream.Stream.concat(java.util.stream.Stream.of(resource), resource.children().stream().flatMap(ServiceHover::flat));
	}
}
