package org.clusterwright.apply.plan;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.state.OpenPort;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.text.WordList;

/** Warns of the clients that a new firewall shuts out of a service that stays. */
final class LostAccess {
	private static final int SSH = 22;

	/** @param staysOpen whether other clients keep the ports */
	private record Loss(String source, String destination, String protocol, String service, boolean isStated,
			boolean staysOpen) {
	}

	private LostAccess() {
	}

	static void warn(Draft draft, List<FileChange> files) {
		if (!draft.cluster().firewall().managed().value()) {
			return;
		}
		Map<Loss, Set<String>> losses = new LinkedHashMap<>();
		Set<String> narrowed = new LinkedHashSet<>();
		for (FileChange file : files) {
			List<OpenPort> after = OpenPort.in(file.after().orElse(""));
			for (OpenPort port : OpenPort.in(file.before().orElse(""))) {
				if (after.stream().noneMatch(other -> other.covers(port))) {
					if (isForSubnetOfNodes(draft.cluster(), port) && serviceOf(draft.cluster(), port).isEmpty()) {
						narrowed.add(port.source());
					}
					boolean staysOpen = after.stream().anyMatch(other -> other.hasPortsOf(port)
							&& other.destination().equals(port.destination()) && !port.destination().isEmpty());
					serviceOf(draft.cluster(), port).ifPresent(service -> losses.computeIfAbsent(
							new Loss(port.source(), port.destination(), port.protocol(),
									((Named) service.design()).getName(), service.isStated(), staysOpen),
							_ -> new LinkedHashSet<>()).add(port.ports().toString()));
				}
			}
		}
		losses.forEach((loss, ports) -> draft.warn(sentences(loss, ports)));
		if (!narrowed.isEmpty()) {
			draft.warn("Hosts in " + WordList.of(narrowed) + " that are no nodes lose the ports between the nodes. "
					+ "List those that need them in the service's 'clients', or in 'firewall { peers }'.");
		}
	}

	private static boolean isForSubnetOfNodes(EffectiveCluster cluster, OpenPort port) {
		return port.destination().isEmpty() && port.ports().first() != SSH && cluster.networks().all().stream()
				.flatMap(network -> cluster.subnets().all(network).stream())
				.anyMatch(subnet -> subnet.value().toString().equals(port.source()));
	}

	/** The services of which the new rules leave no port open, although the old ones had one. */
	static Set<String> cutOff(EffectiveCluster cluster, Optional<String> oldRules, Optional<String> newRules) {
		List<OpenPort> before = OpenPort.in(oldRules.orElse(""));
		List<OpenPort> after = OpenPort.in(newRules.orElse(""));
		Set<String> services = new LinkedHashSet<>();
		if (!cluster.firewall().managed().value() || newRules.isEmpty()) {
			return services;
		}
		for (OpenPort port : before) {
			if (after.stream().noneMatch(other -> other.covers(port))) {
				if (isForSubnetOfNodes(cluster, port)) {
					cluster.services().all().stream().filter(service -> servesNodesAlone(cluster, service, port))
							.forEach(service -> services.add(((Named) service.design()).getName()));
				}
				serviceOf(cluster, port).filter(service -> cluster.firewall().listeners(service).isEmpty())
						.filter(_ -> after.stream().noneMatch(other -> other.hasPortsOf(port)))
						.ifPresent(service -> services.add(((Named) service.design()).getName()));
			}
		}
		return services;
	}

	/** The services of which the new rules keep none of the old ports. */
	static Set<String> withoutOldPorts(EffectiveCluster cluster, FileChange file) {
		List<OpenPort> after = OpenPort.in(file.after().orElse(""));
		Map<String, Boolean> keepsOne = new LinkedHashMap<>();
		for (OpenPort port : OpenPort.in(file.before().orElse(""))) {
			boolean stays = after.stream().anyMatch(other -> other.covers(port)
					|| other.hasPortsOf(port) && other.destination().equals(port.destination()));
			serviceOf(cluster, port).ifPresent(
					service -> keepsOne.merge(((Named) service.design()).getName(), stays, Boolean::logicalOr));
		}
		keepsOne.values().removeIf(stays -> stays || file.isRemoved());
		return keepsOne.keySet();
	}

	/** A server that replicates on its clients' port may have had clients that the design does not list. */
	private static boolean servesNodesAlone(EffectiveCluster cluster, EffectiveService service, OpenPort port) {
		return service.clients().isEmpty() && cluster.firewall().listeners(service).isEmpty()
				&& cluster.services().agents(service).stream().flatMap(agent -> agent.sharedPorts().stream())
						.anyMatch(own -> own.range().value().equals(port.ports()));
	}

	/** A service without an address has its ports open on all of them. */
	private static Optional<EffectiveService> serviceOf(EffectiveCluster cluster, OpenPort port) {
		for (EffectiveService service : cluster.services().all()) {
			boolean hasAddress = service.addresses().stream().anyMatch(one -> one.value().equals(port.destination()));
			boolean hasPort = service.addresses().isEmpty() && port.destination().isEmpty()
					&& service.clients().stream().anyMatch(client -> client.value().equals(port.source()))
					&& cluster.services().agents(service).stream().flatMap(agent -> agent.clientPorts().stream())
							.anyMatch(own -> own.range().value().equals(port.ports()));
			if ((hasAddress || hasPort) && service.design() instanceof Named) {
				return Optional.of(service);
			}
		}
		return Optional.empty();
	}

	private static String sentences(Loss loss, Set<String> ports) {
		String what = loss.protocol().toUpperCase(Locale.ROOT) + (ports.size() == 1 ? " port " : " ports ")
				+ WordList.of(ports) + (loss.destination().isEmpty() ? "" : " on " + loss.destination());
		String who = loss.source().isEmpty() ? "Clients" : "Clients in " + loss.source();
		if (loss.staysOpen()) {
			return who + " lose access to " + what + ", unless they are among the 'clients' of " + loss.service() + ".";
		}
		String setting = loss.isStated() ? "setup %s-ports=%s" : "%s-ports %s";
		return who + " lose access to " + what + ". To keep it, add '"
				+ setting.formatted(loss.protocol(), String.join(",", ports)) + "' to " + loss.service() + ".";
	}
}
