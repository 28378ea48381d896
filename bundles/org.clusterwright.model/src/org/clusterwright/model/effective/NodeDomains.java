package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Service;

/** The failover domains that pin the instances of a per-node service to their nodes. */
final class NodeDomains {
	private static final String RULE = "each instance of a per-node service stays on its node";

	private NodeDomains() {
	}

	/** The design's domains, preceded by a derived one for each node that needs one and has none. */
	static List<EffectiveDomain> complete(EffectiveCluster cluster, List<EffectiveDomain> written) {
		List<EffectiveDomain> all = new ArrayList<>();
		Set<String> names = written.stream().map(d -> d.name().value()).collect(Collectors.toCollection(HashSet::new));
		Statements.all(cluster.design(), Service.class).stream().filter(Service::isPerNode).findFirst()
				.ifPresent(s -> cluster.nodes().stream().filter(n -> of(written, n).isEmpty()).forEach(n -> all.add(derive(s, n, names))));
		all.addAll(written);
		return List.copyOf(all);
	}

	/** The first restricted domain whose only member is the node. */
	static Optional<EffectiveDomain> of(List<EffectiveDomain> domains, EffectiveNode node) {
		return domains.stream().filter(d -> d.restricted().value() && d.nodes().equals(List.of(node))).findFirst();
	}

	private static EffectiveDomain derive(Service service, EffectiveNode node, Set<String> names) {
		String usual = "only_" + node.shortName().value();
		String name = usual;
		for (int i = 2; !names.add(name); i++) {
			name = usual + "_" + i;
		}
		Effective<Boolean> yes = Effective.derived(true, service, RULE);
		return new EffectiveDomain(service, Effective.derived(name, service, RULE, node.shortName().origin()), Effective.derived(false, service, RULE), yes, yes,
				List.of(new EffectiveDomain.Member(service, node, Optional.empty())));
	}
}
