package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Statement;

/** A failover domain and its members in the author's order. For a domain that is derived for a per-node service, {@code design} is that service. */
public record EffectiveDomain(Block design, Effective<String> name, Effective<Boolean> ordered, Effective<Boolean> restricted, Effective<Boolean> noFailback,
		List<Member> members) {
	/** A member; in an ordered domain it always has a priority, 1 being the most preferred. */
	public record Member(Statement design, EffectiveNode node, Optional<Effective<Long>> priority) {
	}

	public EffectiveDomain {
		members = List.copyOf(members);
	}

	/** The members' nodes, each once. */
	public List<EffectiveNode> nodes() {
		return members.stream().map(Member::node).distinct().toList();
	}

	/** Where a service of the domain runs while all nodes are up; absent where several members are alike. */
	public Optional<EffectiveNode> preferred() {
		long best = members.stream().flatMap(m -> m.priority().stream()).mapToLong(Effective::value).min().orElse(0);
		List<EffectiveNode> first = members.stream().filter(m -> !ordered.value() || m.priority().filter(p -> p.value() == best).isPresent()).map(Member::node).distinct().toList();
		return first.size() == 1 ? Optional.of(first.get(0)) : Optional.empty();
	}
}
