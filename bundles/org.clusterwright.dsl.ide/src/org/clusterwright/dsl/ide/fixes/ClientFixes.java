package org.clusterwright.dsl.ide.fixes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;
import org.eclipse.emf.ecore.EObject;

/** Says who may reach a service, and makes the firewall hold to it. */
final class ClientFixes {
	static final List<FixRule> RULES = List.of(
			FixRule.of(Code.CLIENTS_MISSING, ClientFixes::admitNetwork),
			FixRule.also(Code.CLIENTS_MISSING, "everybody", ClientFixes::admitEverybody),
			FixRule.of(Code.CLIENTS_NOT_LIMITED, ClientFixes::useHostNetwork),
			FixRule.also(Code.CLIENTS_NOT_LIMITED, "listed", ClientFixes::closeListed),
			FixRule.also(Code.CLIENTS_NOT_LIMITED, "other", ClientFixes::limitOther),
			FixRule.of(Code.CLIENT_SHUT_OUT, ClientFixes::admitClient),
			FixRule.of(Code.SSH_CLOSED, ClientFixes::admitNodes));

	private static final String CLIENTS = "clients";
	private static final String TCP_PORTS = "tcp-ports";

	private ClientFixes() {
	}

	private static Optional<EffectiveService> service(EffectiveCluster cluster, List<String> references) {
		return cluster.services().all().stream().filter(service -> references.contains(service.reference()))
				.findFirst();
	}

	private static Stream<EffectiveService> service(Problem problem) {
		return service(problem.effective(), problem.values("service")).stream();
	}

	private static List<String> texts(List<Effective<String>> values) {
		return values.stream().map(Effective::value).toList();
	}

	private static Stream<Cure> setClients(Problem problem, EffectiveService service, String title,
			List<String> clients) {
		return problem.change(service.design(), title, block -> ServiceSetup.set(block, CLIENTS, clients));
	}

	private static void add(Block block, EffectiveService service, String key, List<String> more) {
		ServiceSetup.set(block, key,
				Stream.concat(texts(service.setup(key)).stream(), more.stream()).distinct().toList());
	}

	private static Stream<Cure> admitNetwork(Problem problem) {
		EffectiveCluster cluster = problem.effective();
		return service(problem).flatMap(service -> {
			List<String> subnets = networksOfClients(cluster, service).stream()
					.flatMap(network -> cluster.subnets().all(network).stream())
					.map(subnet -> subnet.value().toString()).toList();
			return subnets.isEmpty() ? Stream.empty()
					: setClients(problem, service, "Admit only clients in " + WordList.of(subnets), subnets);
		});
	}

	/** Those with its floating addresses, or else those that lead to other networks, or else all. */
	private static List<EffectiveNetwork> networksOfClients(EffectiveCluster cluster, EffectiveService service) {
		List<Address> addresses = Stream
				.concat(Stream.of(service), cluster.stack().followers(cluster, service).stream())
				.flatMap(one -> one.addresses().stream())
				.flatMap(address -> AddressOwners.address(address.value()).stream()).toList();
		List<EffectiveNetwork> all = cluster.networks().all();
		List<EffectiveNetwork> found = all.stream().filter(network -> addresses.stream()
				.anyMatch(address -> cluster.subnets().containing(network, address).isPresent())).toList();
		if (found.isEmpty()) {
			found = all.stream().filter(network -> !cluster.networks().gateways(network).isEmpty()).toList();
		}
		return found.isEmpty() ? all : found;
	}

	private static Stream<Cure> admitEverybody(Problem problem) {
		return service(problem).flatMap(service -> setClients(problem, service, "Admit every host",
				problem.effective().networks().usesIpv6() ? List.of("0.0.0.0/0", "::/0") : List.of("0.0.0.0/0")));
	}

	private static Stream<Cure> useHostNetwork(Problem problem) {
		List<String> references = problem.values("service");
		List<String> ports = service(problem).flatMap(service -> publishers(problem.effective(), service).stream())
				.flatMap(one -> Stream.concat(one.innerPorts("tcp").stream(), one.innerPorts("udp").stream()))
				.distinct().toList();
		if (problem.values("published").isEmpty() || !ports.stream().allMatch(ValueType.PORTS::accepts)) {
			return Stream.empty();
		}
		String title = "Use the node's network"
				+ (ports.isEmpty() ? "" : ", and open " + WordList.of(ports) + " to the clients");
		return problem.change(problem.cluster(), title,
				design -> useHostNetwork(Stacks.effective(design), references));
	}

	private static void useHostNetwork(EffectiveCluster cluster, List<String> references) {
		EffectiveService service = service(cluster, references).orElseThrow();
		List<ContainerOptions> containers = publishers(cluster, service);
		for (String protocol : List.of("tcp", "udp")) {
			List<String> ports = containers.stream().flatMap(one -> one.innerPorts(protocol).stream()).toList();
			if (!ports.isEmpty()) {
				add(service.design(), service, protocol + "-ports", ports);
			}
		}
		for (ContainerOptions container : containers) {
			for (EObject part : container.agent().parameters().get("run_opts").origin().element().eContents()) {
				if (part instanceof TextValue value) {
					value.setText(ContainerOptions.withHostNetwork(value.getText()));
				}
			}
		}
	}

	private static List<ContainerOptions> publishers(EffectiveCluster cluster, EffectiveService service) {
		return cluster.services().agents(service).stream().flatMap(agent -> ContainerOptions.of(agent).stream())
				.filter(ContainerOptions::publishes).toList();
	}

	/** The clients keep the ports, also if the service has not opened them itself. */
	private static Stream<Cure> closeListed(Problem problem) {
		List<PortRange> ports = problem.values("listed").stream().map(PortRange::parse).toList();
		List<String> references = problem.values("service");
		if (ports.isEmpty()) {
			return Stream.empty();
		}
		return problem.change(problem.cluster(), "Open " + WordList.of(ports) + " only to the clients", design -> {
			EffectiveCluster cluster = Stacks.effective(design);
			EffectiveService service = service(cluster, references).orElseThrow();
			List<PortRange> open = cluster.firewall().listeners(service).stream()
					.flatMap(used -> used.program().tcp().stream()).toList();
			if (!open.containsAll(ports)) {
				add(service.design(), service, TCP_PORTS, ports.stream().map(String::valueOf).toList());
			}
			unlist(design, ports);
		});
	}

	private static void unlist(Cluster design, List<PortRange> ports) {
		Section section = Parameters.section(design, "firewall");
		List<String> rest = new ArrayList<>();
		for (String text : texts(Settings.list(section, "allow-tcp"))) {
			if (!ValueType.PORTS.accepts(text)) {
				rest.add(text);
				continue;
			}
			TreeSet<Integer> numbers = new TreeSet<>(numbers(PortRange.parse(text)));
			ports.forEach(range -> numbers(range).forEach(numbers::remove));
			PortRange.of(numbers).forEach(range -> rest.add(range.toString()));
		}
		ServiceSetup.set(section, "allow-tcp", rest);
	}

	private static List<Integer> numbers(PortRange range) {
		return IntStream.rangeClosed(range.first(), range.last()).boxed().toList();
	}

	private static Stream<Cure> limitOther(Problem problem) {
		return service(problem).flatMap(service -> service(problem.effective(), problem.values("other")).stream()
				.flatMap(other -> setClients(problem, other, "Give " + other.reference() + " the same clients",
						texts(service.clients()))));
	}

	private static Stream<Cure> admitClient(Problem problem) {
		String client = problem.arg("client").replaceFirst("^\\[(.*)]", "$1");
		return service(problem).flatMap(service -> problem.change(service.design(),
				"Add " + client + " to the clients", block -> add(block, service, CLIENTS, List.of(client))));
	}

	private static Stream<Cure> admitNodes(Problem problem) {
		List<String> all = Stream.concat(texts(problem.effective().firewall().sshClients()).stream(),
				problem.values("nodes").stream()).toList();
		return problem.change(Section.class, "Admit the nodes", section -> Parameters.set(section,
				Firewall.SSH_CLIENTS, all.stream().map(Parameters::text).toList()));
	}
}
