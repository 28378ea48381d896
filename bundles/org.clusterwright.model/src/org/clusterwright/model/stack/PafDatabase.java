package org.clusterwright.model.stack;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/**
 * A PostgreSQL instance under the agent pgsqlms, of PostgreSQL Automatic Failover.
 *
 * @param address the floating address that runs with the primary, from which the standbys stream
 * @param nodes the first one is the primary at first, unless another has the database already
 */
public record PafDatabase(CibResource primitive, Optional<String> address, List<EffectiveNode> nodes) {
	public static final String AGENT = "ocf:heartbeat:pgsqlms";

	public static List<PafDatabase> all(EffectiveCluster cluster) {
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream()
				.filter(one -> one.agent().equals(AGENT))
				.map(one -> new PafDatabase(one, address(graph, one.top()), cluster.services()
				.nodesOf(one.top().id()))))
				.filter(database -> !database.nodes.isEmpty()).toList();
	}

	private static Optional<String> address(ResourceGraph graph, CibResource clone) {
		return graph.colocations().stream()
				.filter(tie -> tie.isMandatory() && tie.primary().top() == clone && tie.primaryRole() == Role.PROMOTED)
				.flatMap(tie -> tie.dependent().primitives().stream())
				.flatMap(one -> ParameterKind.OWN_ADDRESS.of(one.needs()).values().stream().map(Effective::value)
						.findFirst().or(() -> one.parameter("ip")).stream())
				.filter(ip -> AddressOwners.address(ip).isPresent()).findFirst();
	}

	public String pgdata() {
		return primitive.needs().dataDirectories().getFirst().value();
	}

	/** On Debian, {@link #pgdata} has only the configuration. */
	public String data() {
		return primitive.parameter("datadir").orElse(pgdata());
	}
}
