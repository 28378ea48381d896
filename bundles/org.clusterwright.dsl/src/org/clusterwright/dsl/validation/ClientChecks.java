package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.connections.HostsLookup;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.NodeSenders.Sender;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.PortRange;
import org.eclipse.xtext.validation.Check;

/** The cluster's contacts with the outside: who may use a service, and who hears of failures. */
public class ClientChecks extends DslChecks {
	private static final int ISCSI = 3260;
	private static final PortRange NFS = new PortRange(2049, 2049);
	private static final FixArg NO_FIX = FixArg.of("published", List.of());

	@Check
	public void clientsGetIn(Service design) {
		clients(design);
	}

	@Check
	public void clientsOfResourcesGetIn(ResourceStatement design) {
		clients(design);
	}

	private void clients(Block design) {
		EffectiveCluster cluster = effective(design);
		EffectiveService service = cluster.services().instances(design).stream().findFirst().orElse(null);
		if (service == null || catalog(design).spec("service", "clients").isEmpty()) {
			return;
		}
		if (service.clients().isEmpty()) {
			// A list that cannot be read has an error of its own.
			if (service.setup("clients").isEmpty()) {
				missing(cluster, service);
			}
			return;
		}
		if (!admitsEverybody(service)) {
			limits(cluster, service);
		}
		if (cluster.firewall().managed().value() && !cluster.firewall().listeners(service).isEmpty()) {
			exports(cluster, service);
		}
		for (Effective<String> client : service.clients()) {
			Cidr subnet = ValueType.Subnet.read(client.value());
			if (subnet.prefix() > 0 && !cluster.networks().isReached(subnet.network())
					&& cluster.networks().all().stream().flatMap(n -> cluster.subnets().all(n).stream()).noneMatch(s -> s.value().overlaps(subnet))) {
				reportOrigin(Code.CLIENT_SHUT_OUT, client.origin(), Arg.of("client", client.value()), name(service), "the nodes have no gateway or route to it");
			}
		}
	}

	private static boolean admitsEverybody(EffectiveService service) {
		return service.clients().stream().anyMatch(client -> client.value().equals("0.0.0.0/0"));
	}

	private static String name(EffectiveService service) {
		return ((Named) service.design()).getName();
	}

	private static Severity severity(EffectiveCluster cluster, boolean isCertain) {
		return isCertain && cluster.firewall().isInForce() ? Severity.ERROR : Severity.WARNING;
	}

	private void missing(EffectiveCluster cluster, EffectiveService service) {
		List<CibResource> primitives = Stacks.resources(cluster).stream()
				.flatMap(cib -> cluster.stack().resourceIds(cluster, service).stream().flatMap(id -> cib.resource(id).stream()))
				.flatMap(top -> top.primitives().stream()).toList();
		if (!cluster.firewall().isInForce()) {
			// The site's firewall may limit these. The server itself would admit anybody.
			primitives.stream().filter(one -> isOpenTarget(one) || one.agent().equals(PafDatabase.AGENT)
					&& (cluster.manages(ManagedPart.STORAGE) || cluster.manages(ManagedPart.FIREWALL))).findFirst()
					.ifPresent(one -> missing(service, Severity.WARNING, one.element().origin(), "it admits any host that gets through the firewall"));
			return;
		}
		List<DataPorts.Port> open = DataPorts.of(cluster, service).stream()
				.filter(port -> port.isOpened() || listedForAll(cluster, port.range()).isPresent()).toList();
		// A target that checks its initiators keeps other hosts out by itself.
		List<CibResource> targets = primitives.stream().filter(ClientChecks::isTarget).toList();
		boolean checksInitiators = !targets.isEmpty() && targets.stream().noneMatch(ClientChecks::isOpenTarget);
		List<DataPorts.Port> certain = open.stream().filter(DataPorts.Port::isCertain).filter(port -> !checksInitiators
				|| targets.stream().noneMatch(target -> port.range().first() == ISCSI || target.parameter("portals").orElse("").contains(":" + port.range()))).toList();
		if (!certain.isEmpty()) {
			missing(service, Severity.ERROR, certain.getFirst().origin(), targets.stream().anyMatch(ClientChecks::isOpenTarget)
					? "its iSCSI target has neither initiators nor CHAP, so any host can write to its LUNs"
					: "any host reaches its data on " + ports(certain));
		} else if (!open.isEmpty()) {
			missing(service, Severity.WARNING, open.getFirst().origin(), "any host reaches " + ports(open) + ", where a server usually hands out data");
		}
	}

	private void missing(EffectiveService service, Severity severity, Origin origin, String consequence) {
		reportOrigin(Code.CLIENTS_MISSING, severity, origin, name(service), consequence,
				service.isStated() ? "'setup clients=SUBNET'" : "'clients SUBNET'", subject(service));
	}

	private static FixArg subject(EffectiveService service) {
		return FixArg.of("service", List.of(service.reference()));
	}

	private static String ports(List<DataPorts.Port> ports) {
		List<PortRange> ranges = ports.stream().map(DataPorts.Port::range).distinct().toList();
		return (ranges.size() == 1 ? "port " : "ports ") + WordList.of(ranges);
	}

	private static boolean isTarget(CibResource primitive) {
		return primitive.agent().equals("ocf:heartbeat:iSCSITarget");
	}

	/** The agent then turns off authentication and write protection. */
	private static boolean isOpenTarget(CibResource primitive) {
		return isTarget(primitive) && primitive.parameter("allowed_initiators").orElse("").isBlank()
				&& primitive.parameter("incoming_username").orElse("").isBlank();
	}

	private static Optional<PortRange> listedForAll(EffectiveCluster cluster, PortRange port) {
		return cluster.firewall().forClients(IpVersion.V4).stream()
				.filter(opening -> opening.purpose().equals(Firewall.LISTED) && opening.protocol() == Firewall.Protocol.TCP)
				.map(opening -> opening.ports().orElseThrow().value()).filter(range -> DataPorts.overlap(range, port)).findFirst();
	}

	private void limits(EffectiveCluster cluster, EffectiveService service) {
		List<String> published = cluster.services().agents(service).stream().flatMap(a -> ContainerOptions.of(a).stream())
				.filter(ContainerOptions::publishes).map(ClientChecks::forwarded).toList();
		if (!cluster.firewall().managed().value()) {
			notLimited(service, Severity.WARNING, "the design does not manage the firewall", NO_FIX);
			return;
		}
		List<DataPorts.Port> data = DataPorts.of(cluster, service);
		List<DataPorts.Port> listed = data.stream().filter(port -> listedForAll(cluster, port.range()).isPresent()).toList();
		List<PortRange> others = tcpPorts(cluster, service).stream().filter(port -> listedForAll(cluster, port).isPresent()).distinct().toList();
		if (!published.isEmpty()) {
			notLimited(service, severity(cluster, true), "the container engine forwards " + WordList.of(published)
					+ " past the firewall; to limit it, use '--network host' and 'tcp-ports' instead of publishing ports", FixArg.of("published", List.of("yes")));
		} else if (!listed.isEmpty()) {
			notLimited(service, severity(cluster, listed.stream().anyMatch(DataPorts.Port::isCertain)), "'allow-tcp' opens " + ports(listed) + " to everybody",
					FixArg.of("listed", listed.stream().map(DataPorts.Port::range).distinct().toList()));
		} else if (!others.isEmpty()) {
			notLimited(service, severity(cluster, true), "'allow-tcp' opens port " + WordList.of(others) + " to everybody", FixArg.of("listed", others));
		} else if (cluster.firewall().listeners(service).isEmpty()) {
			notLimited(service, Severity.WARNING, "its ports are not known; list them with 'tcp-ports'", NO_FIX);
		} else {
			openedByOthers(cluster, service, data);
			openedByRawRules(cluster, service);
		}
	}

	private static String forwarded(ContainerOptions container) {
		return container.publishedPorts().isEmpty() ? "the image's ports" : "port " + WordList.of(container.publishedPorts());
	}

	/** Whom such a rule admits is not read, so this stays a warning. */
	private void openedByRawRules(EffectiveCluster cluster, EffectiveService service) {
		List<PortRange> raw = RawFirewallPorts.of(cluster);
		List<PortRange> opened = tcpPorts(cluster, service).stream().filter(port -> raw.stream().anyMatch(one -> DataPorts.overlap(one, port))).distinct().toList();
		if (!opened.isEmpty()) {
			notLimited(service, Severity.WARNING, "raw text for the firewall also opens port " + WordList.of(opened), NO_FIX);
		}
	}

	/** A service without an address opens its ports on all addresses. */
	private void openedByOthers(EffectiveCluster cluster, EffectiveService service, List<DataPorts.Port> data) {
		List<PortRange> own = tcpPorts(cluster, service);
		for (EffectiveService other : cluster.services().all()) {
			List<PortRange> shared = (other.clients().isEmpty() || admitsEverybody(other)) && other.addresses().isEmpty()
					? tcpPorts(cluster, other).stream().filter(port -> own.stream().anyMatch(one -> DataPorts.overlap(one, port))).toList() : List.of();
			if (!shared.isEmpty()) {
				boolean isData = data.stream().anyMatch(port -> port.isCertain() && shared.stream().anyMatch(one -> DataPorts.overlap(one, port.range())));
				notLimited(service, severity(cluster, isData), other.reference() + " opens the same ports to everybody; give it 'clients' too",
						FixArg.of("other", List.of(other.reference())));
				return;
			}
		}
		if (cluster.services().agents(service).stream().anyMatch(agent -> !agent.sharedPorts().isEmpty())) {
			cluster.hostNames().hostNetworks().stream().filter(network -> !cluster.firewall().senders().areKnown(network, Sender.RESOURCE)).findFirst()
					.ifPresent(network -> notLimited(service, Severity.WARNING, "it replicates on the same port, and the design does not state every node's address on '"
							+ network.name().value() + "'", NO_FIX));
		}
	}

	private static List<PortRange> tcpPorts(EffectiveCluster cluster, EffectiveService service) {
		return cluster.firewall().listeners(service).stream().flatMap(used -> used.program().tcp().stream()).toList();
	}

	private void notLimited(EffectiveService service, Severity severity, String why, FixArg cause) {
		reportOrigin(Code.CLIENTS_NOT_LIMITED, severity, service.clients().getFirst().origin(), name(service), why, subject(service), cause);
	}

	/** An export to more hosts than the firewall admits may be meant so. One to none of them serves nobody. */
	private void exports(EffectiveCluster cluster, EffectiveService service) {
		List<Cidr> admitted = service.clients().stream().map(c -> ValueType.Subnet.read(c.value())).toList();
		service.all().stream().map(cluster.services()::definition).filter(r -> r.type().equals("exportfs") || r.type().equals("nfsclient"))
				.flatMap(r -> r.parameter("clientspec").or(() -> r.parameter("target")).stream()).map(Parameter::value)
				.forEach(client -> Optional.of(client.value().replaceFirst("^\\[(.*)]", "$1")).filter(ValueType.SUBNET::accepts).map(ValueType.Subnet::read)
						.filter(c -> admitted.stream().noneMatch(a -> a.prefix() <= c.prefix() && a.contains(c.network())))
						.ifPresent(c -> reportOrigin(Code.CLIENT_SHUT_OUT, severity(cluster, isShutOut(cluster, c)), client.origin(), Arg.of("client", client.value()),
								service.name().value(), "it is not among the service's clients", subject(service))));
	}

	private static boolean isShutOut(EffectiveCluster cluster, Cidr client) {
		return !HostsLookup.isLoopback(client.network()) && cluster.firewall().forClients(client.version()).stream()
				.filter(opening -> DataPorts.overlap(opening.ports().orElseThrow().value(), NFS))
				.allMatch(opening -> opening.source().filter(source -> !ValueType.Subnet.read(source.value()).overlaps(client)).isPresent());
	}

	@Check
	public void alertsReachSomeone(Section section) {
		if ("alerts".equals(section.getName()) && catalog(section).knows(section) && Settings.find(section, "mail").isEmpty()) {
			report(Code.ALERTS_WITHOUT_RECIPIENT, section, Literals.NAMED__NAME);
		}
	}
}
