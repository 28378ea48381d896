package org.clusterwright.apply.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.status.readers.CrmMon;

/**
 * What a client takes for one service: a resource that runs on one node, with those that have to run beside it.
 * The readiness check finds the same on the node, in ready_clients.py.
 *
 * @param tops the resources at the top of the CIB. The first says where the service is.
 * @param ids  their primitives that were in service when it was found
 */
public record ClientService(String name, List<CibResource> tops, Set<String> ids) {
	/**
	 * All that are in service and can move.
	 *
	 * @param names gives the design's name for a resource at the top
	 */
	public static List<ClientService> all(CibElement cib, ClusterMonitor monitor, UnaryOperator<String> names) {
		ResourceGraph graph = cib.graph();
		List<CibResource> leaders = graph.tops().stream().filter(top -> hosts(monitor, top.id()).size() == 1
				&& !top.isFenceDevice() && (!top.isClone() || top.isPromotable())).toList();
		Map<String, Set<CibResource>> services = new LinkedHashMap<>();
		Set<CibResource> taken = new LinkedHashSet<>();
		// The address tells a client where to go, and a promoted copy mostly serves something else.
		for (CibResource leader : Stream.of(leaders.stream().filter(ClientService::hasAddress),
				leaders.stream().filter(top -> !top.isPromotable()), leaders.stream()).flatMap(some -> some).toList()) {
			if (taken.add(leader)) {
				Set<CibResource> parts = parts(graph, leader);
				taken.addAll(parts);
				services.computeIfAbsent(names.apply(leader.id()), _ -> new LinkedHashSet<>()).addAll(parts);
			}
		}
		Set<String> inService = monitor.inService();
		List<ClientService> all = new ArrayList<>();
		services.forEach((name, tops) -> {
			Set<String> ids = new LinkedHashSet<>();
			monitor.report().instances().stream().filter(one -> inService.contains(one.id())
					&& tops.stream().anyMatch(top -> top.id().equals(one.top()))).forEach(one -> ids.add(one.id()));
			if (!ids.isEmpty()) {
				all.add(new ClientService(name, List.copyOf(tops), ids));
			}
		});
		return all;
	}

	/** A guest has addresses of its own, so it is no part of a service that it runs with. */
	private static Set<CibResource> parts(ResourceGraph graph, CibResource leader) {
		List<CibResource> parts = new ArrayList<>(List.of(leader));
		for (int i = 0; i < parts.size(); i++) {
			CibResource part = parts.get(i);
			for (Colocation tie : part.hasInstances() && part != leader ? List.<Colocation>of() : graph.colocations()) {
				CibResource other = tie.dependent().top() == part ? tie.primary().top() : tie.dependent().top();
				boolean isTied = tie.isMandatory() && tie.constraint().value("node-attribute").isEmpty()
						&& (tie.dependent().top() == part || tie.primary().top() == part && !other.isClone());
				if (isTied && !parts.contains(other) && !hasAddress(other) && !isGuest(other)
						&& (hasAddress(leader) || other.isPromotable())) {
					parts.add(other);
				}
			}
		}
		return new LinkedHashSet<>(parts);
	}

	private static boolean isGuest(CibResource top) {
		return top.primitives().stream().anyMatch(one -> one.agent().matches(".*:(VirtualDomain|Xen)"));
	}

	private static boolean isAddress(CibResource primitive) {
		return primitive.needs().has("is", "address");
	}

	private static boolean hasAddress(CibResource top) {
		return !addresses(top.primitives()).isEmpty();
	}

	private static List<String> addresses(List<CibResource> primitives) {
		return primitives.stream().filter(ClientService::isAddress)
				.flatMap(one -> one.parameter("ip").or(() -> one.parameter("ipv6addr")).stream()).distinct().toList();
	}

	private static List<String> hosts(ClusterMonitor monitor, String top) {
		return monitor.report().resources().stream().filter(resource -> resource.id().equals(top))
				.flatMap(resource -> resource.instances().stream()
						.filter(one -> one.isActive() && (one.isPromoted() || !resource.isPromotable())))
				.flatMap(one -> one.nodes().stream()).filter(monitor.online()::contains).distinct().toList();
	}

	/** The ID of the first resource at the top. */
	public String id() {
		return tops.getFirst().id();
	}

	/** The cluster's name for its node. Empty unless all of it runs, and nothing is under way. */
	public Optional<String> host(ClusterMonitor monitor) {
		List<String> hosts = hosts(monitor, id());
		boolean isChanging = monitor.report().instances().stream().filter(CrmMon.Instance::isChanging)
				.anyMatch(one -> ids.contains(one.id()));
		return hosts.size() == 1 && !isChanging && monitor.inService().containsAll(ids) ? Optional.of(hosts.getFirst())
				: Optional.empty();
	}

	/** Whether one of these primitives is its own. A clone that it only needs beside it does not count. */
	public boolean hasAny(Collection<String> primitives) {
		Set<String> own = new HashSet<>(ids);
		tops.stream().filter(top -> top.isClone() && !top.isPromotable()).flatMap(CibResource::all)
				.forEach(one -> own.remove(one.id()));
		return !Collections.disjoint(primitives, own);
	}

	/** Whether this is its name in the design, or the ID of one of its resources. */
	public boolean isCalled(String word) {
		return name.equals(word) || tops.stream().flatMap(CibResource::all).anyMatch(one -> one.id().equals(word));
	}

	/** Whether these resources have it run, under its present IDs or at one of its addresses. */
	public boolean isEnabledIn(ResourceGraph graph) {
		List<CibResource> enabled = graph.tops().stream().filter(top -> !isDisabled(top))
				.flatMap(top -> top.primitives().stream()).filter(one -> !isDisabled(one)).toList();
		return !Collections.disjoint(addresses(), addresses(enabled)) || enabled.stream().map(CibResource::id).toList()
				.containsAll(tops.getFirst().primitives().stream().map(CibResource::id).toList());
	}

	private static boolean isDisabled(CibResource resource) {
		return resource.meta("target-role").filter("Stopped"::equalsIgnoreCase).isPresent();
	}

	public boolean isGuest() {
		return isGuest(tops.getFirst());
	}

	private List<CibResource> primitives() {
		return tops.stream().flatMap(top -> top.primitives().stream()).filter(one -> ids.contains(one.id())).toList();
	}

	public List<String> addresses() {
		return addresses(primitives());
	}

	/** Whether it only leads clients to servers that the cluster does not move. */
	public boolean isOnlyAddresses() {
		return primitives().stream().allMatch(ClientService::isAddress);
	}

	/** The IDs of its systemd resources, by the names of their units without ".service". */
	public Map<String, String> units() {
		Map<String, String> units = new LinkedHashMap<>();
		primitives().stream().filter(one -> one.agent().matches("(systemd|service):.*")).forEach(
				one -> units.put(one.agent().replaceFirst("^\\w+:", "").replaceFirst("\\.service$", ""), one.id()));
		return units;
	}

	/** Those of them that the move starts. A clone's may have been restarted often, and long ago. */
	Map<String, String> movingUnits() {
		Map<String, String> units = units();
		units.values().removeIf(id -> !hasAny(List.of(id)));
		return units;
	}

	/** The TCP ports that its agents are known to have. Nothing else shows whose a server in the kernel is. */
	List<Integer> knownPorts() {
		List<Integer> ports = new ArrayList<>();
		for (CibResource one : primitives()) {
			List<Integer> own = one.needs().clientPorts().stream()
					.filter(port -> port.protocol() == Firewall.Protocol.TCP).map(port -> port.range().value().first())
					.toList();
			ports.addAll(own.isEmpty()
					? AgentNeeds.facts(one.agent(), "data-port").stream().map(Integer::valueOf).toList() : own);
		}
		return ports;
	}

	/** The files and directories that its resources name, by which their processes can be told. */
	List<String> paths() {
		return primitives().stream().flatMap(one -> one.parameters().entrySet().stream())
				.filter(pair -> pair.getKey().matches("config(file)?|pgdata|datadir|directory|pid(file)?|socket"))
				.map(pair -> pair.getValue().value().replaceFirst("/+$", "")).filter(path -> path.startsWith("/"))
				.distinct().toList();
	}
}
