package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.values.PortRange;

/** The TCP ports on which a service hands out data, whether or not the firewall opens them. */
final class DataPorts {
	/**
	 * @param isOpened whether the service itself opens it
	 * @param isCertain otherwise, only its number suggests a data server
	 */
	record Port(PortRange range, Origin origin, boolean isOpened, boolean isCertain) {
	}

	private DataPorts() {
	}

	static List<Port> of(EffectiveCluster cluster, EffectiveService service) {
		List<Port> found = new ArrayList<>();
		List<ServicePrograms.Used> listeners = cluster.firewall().listeners(service);
		List<ServicePrograms.Used> programs = cluster.servicePrograms().of(service);
		List<AgentNeeds> servers = servers(cluster, service);
		for (ServicePrograms.Used used : programs) {
			if (DataServers.isUnit(used.program().script())) {
				used.program().tcp().forEach(range -> found.add(new Port(range, used.origin(), true, true)));
			}
		}
		List<PortRange> open = listeners.stream().flatMap(used -> used.program().tcp().stream()).toList();
		for (AgentNeeds server : servers) {
			for (PortRange range : DataServers.isAgent(server.agent()) ? portsOf(server) : List.<PortRange>of()) {
				found.add(new Port(range, server.origin(), open.stream().anyMatch(one -> overlap(one, range)), true));
			}
		}
		// A server whose ports are not known gets them from the service's list.
		boolean areListedForData = !servers.isEmpty() && servers.stream()
				.allMatch(server -> DataServers.isAgent(server.agent()) && server.clientPorts().isEmpty());
		for (ServicePrograms.Used used : listeners) {
			for (PortRange range : programs.contains(used) ? List.<PortRange>of() : used.program().tcp()) {
				if (areListedForData || range.first() == range.last() && DataServers.hasUsualPort(range)) {
					found.add(new Port(range, used.origin(), true, areListedForData));
				}
			}
		}
		servers.forEach(server -> published(server).filter(DataServers::hasUsualPort)
				.forEach(range -> found.add(new Port(range, server.origin(), true, false))));
		return found;
	}

	/** A service of nothing but addresses stands in front of those that it runs with. */
	private static List<AgentNeeds> servers(EffectiveCluster cluster, EffectiveService service) {
		List<AgentNeeds> own = cluster.services().agents(service).stream().filter(DataPorts::isServer).toList();
		if (!own.isEmpty() || !Firewall.listsPorts(service)) {
			return own;
		}
		return cluster.services().all().stream()
				.filter(leader -> cluster.stack().followers(cluster, leader).contains(service))
				.flatMap(leader -> cluster.services().agents(leader).stream()).filter(DataPorts::isServer).toList();
	}

	private static boolean isServer(AgentNeeds agent) {
		return !agent.has("clients", "none") && (agent.has("is", "server") || agent.values("is").isEmpty());
	}

	private static List<PortRange> portsOf(AgentNeeds server) {
		return server.clientPorts().isEmpty()
				? AgentNeeds.facts(server.agent(), "data-port").stream().map(PortRange::parse).toList()
				: server.clientPorts().stream().map(port -> port.range().value()).toList();
	}

	/** The container's own ports say more about its server than those of the node. */
	private static Stream<PortRange> published(AgentNeeds server) {
		Optional<ContainerOptions> options = ContainerOptions.of(server).filter(one -> !one.usesHostNetwork());
		return options.stream().flatMap(one -> one.innerPorts("tcp").stream()).filter(ValueType.PORTS::accepts)
				.map(PortRange::parse);
	}

	static boolean overlap(PortRange one, PortRange other) {
		return one.first() <= other.last() && other.first() <= one.last();
	}
}
