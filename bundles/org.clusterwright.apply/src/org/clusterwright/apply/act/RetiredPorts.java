package org.clusterwright.apply.act;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.values.PortRange;

/** The TCP ports that a change takes from a service on purpose, so that no client check asks for them. */
record RetiredPorts(Draft draft) implements BiPredicate<ClientService, Integer> {
	@Override
	public boolean test(ClientService service, Integer port) {
		return draft.previous().filter(previous -> has(previous.cluster(), service, port)).isPresent()
				&& !has(draft.cluster(), service, port);
	}

	private static boolean has(EffectiveCluster cluster, ClientService service, int port) {
		List<PortRange> ports = new ArrayList<>();
		for (EffectiveService designed : cluster.services().all()) {
			if (cluster.stack().resourceIds(cluster, designed).stream().anyMatch(service::isCalled)) {
				cluster.firewall().listeners(designed).forEach(used -> ports.addAll(used.program().tcp()));
				cluster.services().agents(designed).stream().flatMap(agent -> agent.clientPorts().stream())
						.forEach(own -> ports.add(own.range().value()));
			}
		}
		return ports.stream().anyMatch(range -> range.first() <= port && port <= range.last());
	}
}
