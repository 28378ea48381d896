package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.agents.Endpoint;
import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.agents.Listener;
import org.clusterwright.model.agents.Listeners;
import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.failure.Companions;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.xtext.validation.Check;

/** Whether servers can listen where the design says, and whether their clients find them there. */
@ForStack(family = StackFamily.PACEMAKER)
public class ListenerChecks extends ResultChecks {
	/** How servers that the table lacks tend to call the address on which they listen, in files and in options. */
	private static final String ANY_ADDRESS_KEY = "(?:\\w{0,20}|[^#;]{0,200} --)"
			+ "(?:listen|bind|interfaces|server\\.address)[\\w.-]{0,20}";

	private record Socket(CibResource owner, Listener listener, List<EffectiveNode> nodes) {
	}

	@Check
	public void serversCanListen(Cluster design) {
		EffectiveCluster cluster = effective(design);
		LocalAddresses addresses = new LocalAddresses(cluster, graph(design));
		Map<Integer, List<Socket>> byPort = new HashMap<>();
		for (HostedResource resource : HostedResource.all(cluster, graph(design))) {
			Map<Listener, List<EffectiveNode>> listeners = Listeners.of(cluster, resource);
			Map<Origin, String> faults = new LinkedHashMap<>();
			listeners.forEach((listener, nodes) -> {
				take(graph(design), new Socket(resource.primitive(), listener, nodes),
						byPort.computeIfAbsent(listener.ports().first(), _ -> new ArrayList<>()));
				listener.address().flatMap(address -> addresses.whyNotBound(resource, address, nodes))
						.ifPresent(why -> faults.putIfAbsent(listener.origin(),
								"listens on " + listener.place() + ", but " + why));
			});
			// An imported design may lack a node's address, or the setting that lets a server bind to any.
			Set<Origin> certain = cluster.unmanaged().isEmpty() ? Set.copyOf(faults.keySet()) : Set.of();
			ParameterKind.LOCAL_ADDRESS.of(resource.needs()).forEach((name, list) -> {
				if (!faults.containsKey(list.origin())) {
					localAddresses(addresses, resource, name, list);
				}
			});
			for (Effective<String> line : new ServerFiles(cluster, resource.needs())
					.values(List.of(listeners.isEmpty() ? ANY_ADDRESS_KEY : "<VirtualHost"))) {
				guessedAddress(cluster, addresses, resource, line)
						.ifPresent(why -> faults.putIfAbsent(line.origin(), why));
			}
			faults.forEach((origin, fault) -> ifCertain(certain.contains(origin), Code.ADDRESS_NOT_LOCAL,
					resource.primitive(), origin, resource.id(), fault));
			if (faults.isEmpty() && !listeners.isEmpty()) {
				reachable(cluster, resource, List.copyOf(listeners.keySet()));
			}
			usualPorts(cluster, resource);
			overridden(cluster, resource);
			listeners.keySet().forEach(listener -> daemonsPort(cluster, resource, listener));
			// The other checks know only the addresses in /etc/hosts.
			HostedResource.heldAddress(resource.primitive())
					.filter(address -> address.isIpv6() && cluster.addressOwners().of(address).isEmpty())
					.ifPresent(address -> addresses.owner(address).ifPresent(node -> unlessStopped(Code.ADDRESS_IN_USE,
							resource.primitive(), resource.needs().origin(), resource.id(), address.toString(),
							"it belongs to the node " + node.name().value())));
		}
	}

	/** A resource in a group with floating addresses is there for those. Elsewhere, constraints may tie it to any. */
	private void localAddresses(LocalAddresses addresses, HostedResource resource, String name,
			Effective<String> list) {
		List<Address> own = resource.primitive().top().primitives().stream()
				.flatMap(member -> HostedResource.heldAddress(member).stream()).toList();
		for (String word : list.value().strip().split("[\\s,]+")) {
			Address address = AddressOwners.address(Endpoint.read(word, false).host()).orElse(null);
			if (address == null || Endpoint.isWildcard(address) || Endpoint.isLoopback(address) || own.contains(address)
					|| resource.needs().has("announces", name) && (own.isEmpty() || addresses.isKnown(address))) {
				continue;
			}
			if (own.isEmpty() && addresses.isKnown(address)) {
				addresses.whyNotLocal(resource, address, resource.nodes()).ifPresent(why -> at(Code.ADDRESS_NOT_LOCAL,
						list.origin(), resource.id(), "has " + address + " in " + name + ", but " + why));
			} else {
				at(Code.SERVICE_ENDPOINT_DIFFERS, list.origin(), resource.id(), address,
						own.isEmpty() ? "no service or node has that address"
								: "its service has " + String.join(", ", own.stream().map(String::valueOf).toList()),
						FixArg.of("old", List.of(address)), FixArg.of("floating", own));
			}
		}
	}

	private static Optional<String> guessedAddress(EffectiveCluster cluster, LocalAddresses addresses,
			HostedResource resource, Effective<String> line) {
		Raw file = (Raw) line.origin().element();
		List<EffectiveNode> nodes = resource.nodes().stream()
				.filter(node -> WholeTexts.of(cluster, Optional.of(node.design())).containsValue(file)).toList();
		String host = Endpoint.read(line.value().replace("'", "").split("[\\s,>]", 2)[0], false).host();
		return AddressOwners.address(host).flatMap(address -> addresses.whyNotLocal(resource, address, nodes))
				.map(why -> "has " + host + " in " + file.getPath() + ", but " + why);
	}

	/** These two run on every node. ProxyChecks has the message for HAProxy. */
	private void daemonsPort(EffectiveCluster cluster, HostedResource resource, Listener listener) {
		cluster.stack().portOwner(listener.ports().first()).filter(daemon -> daemon.matches("sshd|pcsd")
				&& listener.protocol() == Protocol.TCP && !resource.needs().type().equals("haproxy"))
				.ifPresent(daemon -> at(Code.PORT_TAKEN_TWICE, listener.origin(), resource.id(), listener.place(),
						daemon, "all addresses, as it is packaged", listener.ports().toString()));
	}

	private void overridden(EffectiveCluster cluster, HostedResource resource) {
		for (Effective<String> address : Listeners.overridden(cluster, resource)) {
			if (!address.value().matches("\\*|::|0\\.0\\.0\\.0")) {
				at(Code.VALUES_DISAGREE, address.origin(), "This file has '" + resource.id() + "' listen on "
						+ address.value(), "its service has 'clients', so " + Listeners.MARIADB_CLIENTS
								+ " is read later and has it listen on all addresses");
			}
		}
	}

	private void take(ResourceGraph graph, Socket socket, List<Socket> taken) {
		for (Socket other : taken) {
			// Two resources with one file are two ways to start one server.
			if (other.owner != socket.owner && other.listener.overlaps(socket.listener)
					&& !Collections.disjoint(other.nodes, socket.nodes) && !areApart(graph, other.owner, socket.owner)
					&& !other.listener.origin().equals(socket.listener.origin())) {
				if (getContext().put(List.of(Code.PORT_TAKEN_TWICE, socket.owner), true) == null) {
					// A packaged port may have been changed in a file that the design does not have.
					boolean isCertain = other.owner.top() == socket.owner.top()
							&& !(other.listener.origin() instanceof Origin.Default)
							&& !(socket.listener.origin() instanceof Origin.Default);
					ifCertain(isCertain, Code.PORT_TAKEN_TWICE, socket.owner, socket.listener.origin(),
							socket.owner.id(), socket.listener.place(), other.owner.id(), other.listener.place(),
							socket.listener.ports().toString());
				}
				return;
			}
		}
		taken.add(socket);
	}

	private static boolean areApart(ResourceGraph graph, CibResource one, CibResource other) {
		return graph.colocations().stream().anyMatch(tie -> tie.score() == -Scores.INFINITY
				&& List.of(tie.dependent().top(), tie.primary().top()).containsAll(List.of(one.top(), other.top())));
	}

	private void reachable(EffectiveCluster cluster, HostedResource resource, List<Listener> listeners) {
		List<CibResource> companions = Companions.in(cluster).of(resource.primitive());
		// Beside another server, it may be a back end.
		if (listeners.stream().anyMatch(listener -> listener.address().isEmpty()) || companions.stream()
				.filter(one -> Purpose.of(one) == Purpose.SERVER).limit(2).count() > 1) {
			return;
		}
		Listener first = listeners.getFirst();
		boolean isLocal = listeners.stream().allMatch(one -> Endpoint.isLoopback(one.address().orElseThrow()));
		List<Address> floating = companions.stream().flatMap(one -> HostedResource.heldAddress(one).stream()).toList();
		if (first.origin() instanceof Origin.Default) {
			// The runbook says what a single server needs, and sets up PostgreSQL's replication.
			if (isLocal && resource.primitive().isPromotable() && !resource.needs().has("opened", "yes")) {
				at(Code.SERVER_UNREACHABLE, first.origin(), resource.id(), first.place() + " as it is packaged",
						"no other host reaches it");
			}
		} else if (!floating.isEmpty() && ContainerOptions.of(resource.needs()).isEmpty()
				&& listeners.stream().noneMatch(one -> floating.stream().anyMatch(one::answersAt))) {
			at(Code.SERVER_UNREACHABLE, first.origin(), resource.id(), first.place(),
					"it does not answer at " + WordList.of(floating));
		} else if (isLocal && resource.primitive().isPromotable() && resource.needs().has("replicates", "yes")) {
			at(Code.SERVER_UNREACHABLE, first.origin(), resource.id(), first.place(), "no other host reaches it");
		}
	}

	private void usualPorts(EffectiveCluster cluster, HostedResource resource) {
		for (String fact : resource.facts("usual")) {
			String[] parts = fact.split("/");
			Protocol protocol = Protocol.valueOf(parts[0].toUpperCase(Locale.ROOT));
			if (cluster.manages(ManagedPart.FIREWALL) && cluster.firewall().managed().value()
					&& !isOpen(cluster, protocol, Integer.parseInt(parts[1]))) {
				at(Code.USUAL_PORT_CLOSED, resource.needs().origin(), resource.id(), parts[1],
						parts[2].replace('_', ' '), setting(protocol));
			}
		}
	}

	/** To any clients, of either IP version. */
	static boolean isOpen(EffectiveCluster cluster, Protocol protocol, int port) {
		return Stream.of(IpVersion.values()).flatMap(version -> cluster.firewall().forClients(version).stream())
				.filter(opening -> opening.protocol() == protocol).flatMap(opening -> opening.ports().stream())
				.anyMatch(range -> range.value().first() <= port && port <= range.value().last());
	}

	static String setting(Protocol protocol) {
		return protocol == Protocol.UDP ? "'udp-ports'" : "'tcp-ports'";
	}
}
