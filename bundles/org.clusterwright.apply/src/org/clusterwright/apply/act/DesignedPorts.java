package org.clusterwright.apply.act;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.values.PortRange;

/** Tells the TCP ports that a change closes on purpose from those that a client check has to miss. */
public record DesignedPorts(Draft draft) {
	private static final int MOST_OF_A_RANGE = 16;

	public boolean isRetired(ClientService service, int port) {
		return !has(draft.cluster(), service, port)
				&& (draft.previous().filter(previous -> has(previous.cluster(), service, port)).isPresent()
						|| awaitsRestart(service) && isClosed(port) && !ports(draft.cluster(), service).isEmpty());
	}

	/** Whether it ran with old files when the command began. An earlier apply may have closed the port in those. */
	boolean awaitsRestart(ClientService service) {
		return PendingRestart.all(draft.design(), draft.state()).stream()
				.anyMatch(one -> service.ids().contains(one.resource()));
	}

	private boolean isClosed(int port) {
		List<String> rules = draft.design().files(draft.design().nodeNames().getFirst()).stream()
				.filter(file -> FileKind.of(file.path().text()) == FileKind.FIREWALL)
				.map(file -> file.content().text()).toList();
		return !rules.isEmpty() && new FirewallRules(rules).ports().stream()
				.noneMatch(open -> open.ports().first() <= port && port <= open.ports().last());
	}

	/** The nodes need not be among the clients of a service. */
	boolean isOnlyForClients(int port) {
		return contains(ports(draft.cluster(), designed -> !designed.clients().isEmpty()), port);
	}

	/** The stated TCP ports by floating address. A server need not listen on all of a range, so its first ones do. */
	public Map<String, List<Integer>> byAddress() {
		Map<String, List<Integer>> all = new HashMap<>();
		for (EffectiveService service : draft.cluster().services().all()) {
			List<Integer> ports = new ArrayList<>();
			for (Effective<String> stated : service.setup("tcp-ports")) {
				if (ValueType.PORTS.accepts(stated.value())) {
					PortRange range = PortRange.parse(stated.value());
					IntStream.rangeClosed(range.first(), range.last()).limit(MOST_OF_A_RANGE).forEach(ports::add);
				}
			}
			service.addresses().forEach(address -> all.put(address.value(), ports));
		}
		return all;
	}

	private static boolean has(EffectiveCluster cluster, ClientService service, int port) {
		return contains(ports(cluster, service), port);
	}

	private static boolean contains(List<PortRange> ports, int port) {
		return ports.stream().anyMatch(range -> range.first() <= port && port <= range.last());
	}

	private static List<PortRange> ports(EffectiveCluster cluster, ClientService service) {
		return ports(cluster,
				designed -> cluster.stack().resourceIds(cluster, designed).stream().anyMatch(service::isCalled));
	}

	private static List<PortRange> ports(EffectiveCluster cluster, Predicate<EffectiveService> isWanted) {
		List<PortRange> ports = new ArrayList<>();
		for (EffectiveService designed : cluster.services().all()) {
			if (isWanted.test(designed)) {
				cluster.firewall().listeners(designed).forEach(used -> ports.addAll(used.program().tcp()));
				cluster.services().agents(designed).stream().flatMap(agent -> agent.clientPorts().stream())
						.forEach(own -> ports.add(own.range().value()));
			}
		}
		return ports;
	}
}
