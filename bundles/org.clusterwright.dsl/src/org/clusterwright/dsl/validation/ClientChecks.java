package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Cidr;
import org.eclipse.xtext.validation.Check;

/** The cluster's contacts with the outside: who may use a service, and who hears of failures. */
public class ClientChecks extends DslChecks {
	@Check
	public void clientsGetIn(Service design) {
		clients(design, design.getName());
	}

	@Check
	public void clientsOfResourcesGetIn(ResourceStatement design) {
		clients(design, design.getName());
	}

	private void clients(Block design, String name) {
		EffectiveCluster cluster = effective(design);
		cluster.services().instances(design).stream().findFirst().filter(s -> !s.clients().isEmpty() && catalog(design).spec("service", "clients").isPresent()).ifPresent(service -> {
			List<String> published = cluster.services().agents(service).stream().flatMap(a -> ContainerOptions.of(a).stream())
					.filter(c -> !c.usesHostNetwork()).flatMap(c -> c.publishedPorts().stream()).toList();
			if (!cluster.firewall().managed().value()) {
				reportOrigin(Code.CLIENTS_NOT_LIMITED, service.clients().getFirst().origin(), name, "the design does not manage the firewall");
			} else if (!published.isEmpty()) {
				reportOrigin(Code.CLIENTS_NOT_LIMITED, service.clients().getFirst().origin(), name, "the container engine forwards port " + WordList.of(published)
						+ " past the firewall; to limit it, use '--network host' and 'tcp-ports' instead of '-p'");
			} else if (cluster.firewall().listeners(service).isEmpty()) {
				reportOrigin(Code.CLIENTS_NOT_LIMITED, service.clients().getFirst().origin(), name, "its ports are not known; list them with 'tcp-ports'");
			} else {
				exports(cluster, service);
				openToAll(cluster, service).ifPresent(other -> reportOrigin(Code.CLIENTS_NOT_LIMITED, service.clients().getFirst().origin(), name,
						other.reference() + " opens the same ports to everybody; give it 'clients' too"));
			}
			for (Effective<String> client : service.clients()) {
				Cidr subnet = ValueType.Subnet.read(client.value());
				if (!cluster.networks().isReached(subnet.network()) && cluster.networks().all().stream().flatMap(n -> cluster.subnets().all(n).stream()).noneMatch(s -> s.value().overlaps(subnet))) {
					reportOrigin(Code.CLIENT_SHUT_OUT, client.origin(), Arg.of("client", client.value()), name, "the nodes have no gateway or route to it");
				}
			}
		});
	}

	/** A service without an address opens its ports on all addresses. */
	private static Optional<EffectiveService> openToAll(EffectiveCluster cluster, EffectiveService service) {
		List<?> own = cluster.firewall().listeners(service).stream().flatMap(u -> u.program().tcp().stream()).toList();
		return cluster.services().all().stream().filter(other -> other.clients().isEmpty() && other.addresses().isEmpty()
				&& cluster.firewall().listeners(other).stream().flatMap(u -> u.program().tcp().stream()).anyMatch(own::contains)).findFirst();
	}

	private void exports(EffectiveCluster cluster, EffectiveService service) {
		List<Cidr> admitted = service.clients().stream().map(c -> ValueType.Subnet.read(c.value())).toList();
		service.all().stream().map(cluster.services()::definition).filter(r -> r.type().equals("exportfs") || r.type().equals("nfsclient"))
				.flatMap(r -> r.parameter("clientspec").or(() -> r.parameter("target")).stream()).map(Parameter::value)
				.forEach(client -> Optional.of(client.value().replaceFirst("^\\[(.*)]", "$1")).filter(ValueType.SUBNET::accepts).map(ValueType.Subnet::read)
						.filter(c -> admitted.stream().noneMatch(a -> a.prefix() <= c.prefix() && a.contains(c.network())))
						.ifPresent(c -> reportOrigin(Code.CLIENT_SHUT_OUT, client.origin(), Arg.of("client", client.value()), service.name().value(), "it is not among the service's clients")));
	}

	@Check
	public void alertsReachSomeone(Section section) {
		if ("alerts".equals(section.getName()) && catalog(section).knows(section) && Settings.find(section, "mail").isEmpty()) {
			report(Code.ALERTS_WITHOUT_RECIPIENT, section, Literals.NAMED__NAME);
		}
	}
}
