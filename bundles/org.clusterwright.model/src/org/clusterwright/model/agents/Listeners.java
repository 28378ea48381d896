package org.clusterwright.model.agents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Finds where a resource listens: by its parameters, else by the design's files, else as it is packaged. */
public final class Listeners {
	/** Generated on Debian for a service with clients. It overrides the address in the files before it. */
	public static final String MARIADB_CLIENTS = "/etc/mysql/mariadb.conf.d/90-clients.cnf";

	private static final Address ANY_IPV4 = Address.parseAny("0.0.0.0");
	private static final Address ANY_IPV6 = Address.parseAny("::");

	private final EffectiveCluster cluster;
	private final HostedResource resource;
	private final AgentNeeds needs;
	private final ServerFiles files;
	/** Its main file, if that is not the packaged one, which would include the others. */
	private final Optional<String> ownFile;

	private Listeners(EffectiveCluster cluster, HostedResource resource) {
		this.cluster = cluster;
		this.resource = resource;
		needs = resource.needs();
		files = new ServerFiles(cluster, needs);
		ownFile = ParameterKind.CONFIGURATION.of(needs).values().stream().map(Effective::value)
				.filter(path -> !NeededPaths.isPackaged(cluster, resource, path)).findFirst();
	}

	/** Each with the nodes on which it is so. Empty if nothing is known. */
	public static Map<Listener, List<EffectiveNode>> of(EffectiveCluster cluster, HostedResource resource) {
		Map<Listener, List<EffectiveNode>> found = new LinkedHashMap<>();
		Optional<ContainerOptions> container = ContainerOptions.of(resource.needs());
		if (container.isPresent()) {
			published(container.get()).forEach(listener -> found.put(listener, resource.nodes()));
		} else if (Stream.of("endpoint-key", "address-key", "listens", "anybody")
				.anyMatch(key -> !resource.facts(key).isEmpty())) {
			new Listeners(cluster, resource).addTo(found);
		}
		return found;
	}

	private static List<Listener> published(ContainerOptions container) {
		List<Listener> found = new ArrayList<>();
		for (Effective<String> mapping : container.option("p", "publish")) {
			// Without a port of the node, the engine chooses one.
			String text = mapping.value();
			Endpoint outer = Endpoint.read(text.substring(0, Math.max(0, text.lastIndexOf(':'))), true);
			if (outer.port().isPresent() && !container.usesHostNetwork()) {
				found.add(new Listener(outer.host().isEmpty() ? Optional.of(ANY_IPV4)
						: AddressOwners.address(outer.host()), outer.port().get(),
						text.endsWith("/udp") ? Protocol.UDP : Protocol.TCP, mapping.origin()));
			}
		}
		return found;
	}

	private void addTo(Map<Listener, List<EffectiveNode>> found) {
		List<Effective<String>> endpoints = settings("endpoint-key");
		List<Effective<String>> addresses = settings("address-key");
		addresses.removeIf(this::isOverridden);
		addresses.addAll(ParameterKind.LISTEN_ADDRESS.of(needs).values());
		List<Effective<String>> ports = settings("port-key");
		for (EffectiveNode node : resource.nodes()) {
			List<Listener> listeners = new ArrayList<>();
			on(node, endpoints).forEach(line -> listeners.addAll(ofEndpoints(line)));
			if (listeners.isEmpty()) {
				List<Effective<String>> written = on(node, addresses);
				port(on(node, ports)).ifPresent(port -> listeners
						.addAll(ofAddresses(written.isEmpty() ? packagedAddress() : written.getLast(), port)));
			}
			listeners.stream().distinct()
					.forEach(listener -> found.computeIfAbsent(listener, _ -> new ArrayList<>()).add(node));
		}
	}

	/** The addresses in the design's files that {@link #MARIADB_CLIENTS} sets aside. */
	public static List<Effective<String>> overridden(EffectiveCluster cluster, HostedResource resource) {
		if (!resource.needs().has("opened", "yes")) {
			return List.of();
		}
		Listeners server = new Listeners(cluster, resource);
		return server.settings("address-key").stream().filter(server::isOverridden).toList();
	}

	private boolean isOverridden(Effective<String> line) {
		return needs.has("opened", "yes") && !resource.service().clients().isEmpty() && ownFile.isEmpty()
				&& line.origin().element() instanceof Raw && path(line).startsWith("/etc/mysql/")
				&& path(line).compareTo(MARIADB_CLIENTS) < 0;
	}

	/** In the order in which the server reads them. */
	private List<Effective<String>> settings(String key) {
		List<Effective<String>> found = new ArrayList<>(files.values(resource.facts(key)));
		found.removeIf(line -> ownFile.isPresent() && !ownFile.get().equals(path(line)));
		found.sort(Comparator.comparing(Listeners::path));
		for (Effective<String> options : ParameterKind.OPTIONS.of(needs).values()) {
			for (String name : resource.facts(key)) {
				Pattern.compile("(?:--|-c )" + name + "[ =](\\S+)").matcher(options.value()).results()
						.forEach(option -> found.add(options.map(_ -> option.group(1))));
			}
		}
		found.replaceAll(line -> line.map(text -> ServiceAddresses.expand(line.origin().element(), text)
				.replaceFirst("#.*", "").replace("'", "").strip()));
		return found;
	}

	private static String path(Effective<String> line) {
		return ((Raw) line.origin().element()).getPath();
	}

	/** A node's own file replaces the one for all nodes. */
	private List<Effective<String>> on(EffectiveNode node, List<Effective<String>> lines) {
		Map<String, Raw> own = lines.isEmpty() ? Map.of() : WholeTexts.of(cluster, Optional.of(node.design()));
		return lines.stream().filter(line -> !(line.origin().element() instanceof Raw raw)
				|| own.get(raw.getPath()) == raw
				|| LineAnchor.isOn(raw) && EcoreUtil.isAncestor(raw.eContainer(), node.design())).toList();
	}

	private List<Listener> ofEndpoints(Effective<String> line) {
		List<String> words = List.of(line.value().split("\\s+"));
		Protocol protocol = words.contains("udp") || words.contains("quic") ? Protocol.UDP : Protocol.TCP;
		List<Listener> found = new ArrayList<>();
		for (String text : words.getFirst().split(",")) {
			Endpoint endpoint = Endpoint.read(text, true);
			List<Optional<Address>> addresses = addresses(endpoint);
			if (words.contains("transparent") || words.contains("interface") || words.contains("namespace")) {
				addresses = List.of(Optional.empty());
			} else if (endpoint.host().equals("::") && (words.contains("ipv6only=off") || words.contains("v6only"))) {
				addresses = words.contains("v6only") ? List.of(Optional.of(ANY_IPV6)) : bothVersions();
			}
			for (Optional<Address> address : addresses) {
				endpoint.port().or(() -> port(List.of()))
						.ifPresent(port -> found.add(new Listener(address, port, protocol, line.origin())));
			}
		}
		return found;
	}

	private List<Listener> ofAddresses(Effective<String> list, PortRange port) {
		List<Listener> found = new ArrayList<>();
		for (String word : list.value().split("[\\s,]+")) {
			// Redis goes without an address that has a "-" before it, if the node lacks it. Such a one is not judged.
			Endpoint endpoint = Endpoint.read(word.replace("::*", "::").replaceFirst("^-(?=::1?$)", ""), false);
			addresses(endpoint).forEach(address -> found
					.add(new Listener(address, endpoint.port().orElse(port), Protocol.TCP, list.origin())));
		}
		return found;
	}

	private List<Optional<Address>> addresses(Endpoint endpoint) {
		String host = endpoint.host().isEmpty() ? "*" : endpoint.host();
		if (needs.has("dual-stack", host)) {
			return bothVersions();
		}
		return List.of(host.equals("*") ? Optional.of(ANY_IPV4) : endpoint.address(cluster));
	}

	private static List<Optional<Address>> bothVersions() {
		return List.of(Optional.of(ANY_IPV4), Optional.of(ANY_IPV6));
	}

	private Optional<PortRange> port(List<Effective<String>> written) {
		List<String> candidates = new ArrayList<>();
		List<AgentNeeds.Port> known = needs.clientPorts().isEmpty() ? needs.ports() : needs.clientPorts();
		known.stream().filter(port -> port.range().isSet())
				.forEach(port -> candidates.add(port.range().value().toString()));
		written.reversed().forEach(line -> candidates.add(line.value()));
		known.forEach(port -> candidates.add(port.range().value().toString()));
		candidates.addAll(resource.facts("port"));
		return candidates.stream().findFirst().filter(ValueType.PORTS::accepts).map(PortRange::parse);
	}

	/** It is "?" where somebody else has configured the server. */
	private Effective<String> packagedAddress() {
		String address = "*";
		boolean isReplaced = needs.values("config").stream()
				.anyMatch(main -> WholeTexts.of(cluster, Optional.empty()).containsKey(main.value()));
		if (ownFile.isPresent() || isReplaced || !cluster.manages(ManagedPart.PACKAGES)
				|| !resource.service().setup("packages").isEmpty() || !resource.facts("listens").isEmpty()) {
			address = "?";
		} else if (needs.has("loopback", HostedResource.family(cluster))
				&& (resource.service().clients().isEmpty() || !needs.has("opened", "yes"))) {
			address = "localhost";
		}
		return Effective.byDefault(address, needs.origin().element(), "its package");
	}
}
