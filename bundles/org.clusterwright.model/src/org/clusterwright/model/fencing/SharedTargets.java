package org.clusterwright.model.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.StandIn;

/**
 * The machines, outlets and plugs that the calls for several nodes aim at, where the design does not say whose they
 * are. Validate reports them, and a prediction that uses one is unknown.
 */
public final class SharedTargets {
	private final EffectiveCluster cluster;
	private final Map<FenceTarget, List<EffectiveFenceCall>> calls = new HashMap<>();

	private SharedTargets(EffectiveCluster cluster) {
		this.cluster = cluster;
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveFenceMethod method : cluster.fencing().allMethods(node)) {
				method.calls().forEach(this::add);
			}
			cluster.fencing().unfence(node).forEach(this::add);
		}
	}

	public static SharedTargets of(EffectiveCluster cluster) {
		return cluster.theme(SharedTargets.class, () -> new SharedTargets(cluster));
	}

	private void add(EffectiveFenceCall call) {
		targets(call).forEach(target -> calls.computeIfAbsent(target, _ -> new ArrayList<>()).add(call));
	}

	/** A host map may give a node several outlets, each of which may be another node's too. */
	private List<FenceTarget> targets(EffectiveFenceCall call) {
		FenceTarget target = hasFixedTarget(call) ? cluster.fenceTargets().of(call) : new FenceTarget.Victim();
		if (target instanceof FenceTarget.Outlet outlet && outlet.fed().isEmpty()) {
			return Stream.of(outlet.plug().split(",")).<FenceTarget>map(
					plug -> new FenceTarget.Outlet(outlet.unit(), plug.strip(), outlet.pdu(), outlet.fed())).toList();
		}
		return target instanceof FenceTarget.Unknown ? List.of(target) : List.of();
	}

	/** A resource that lists no nodes is asked whom it can fence, and one without a plug is told the node's name. */
	private static boolean hasFixedTarget(EffectiveFenceCall call) {
		if (!StandIn.is(call.design())) {
			return call.device().isPresent();
		}
		return !call.parameters().isEmpty()
				|| call.parameter("pcmk_host_list").isPresent() && (call.plug().isPresent() || call.isForBmc());
	}

	private List<EffectiveFenceCall> alike(EffectiveFenceCall call) {
		return targets(call).stream().flatMap(target -> calls.getOrDefault(target, List.of()).stream()).toList();
	}

	/** The first call with the same target, in the order of the nodes, if it is for another node. */
	public Optional<EffectiveFenceCall> earlier(EffectiveFenceCall call) {
		return targets(call).stream().flatMap(target -> calls.getOrDefault(target, List.of()).stream().limit(1))
				.filter(first -> first.victim() != call.victim()).findFirst();
	}

	/** Another node that is fenced through the same target. */
	public Optional<EffectiveNode> otherUser(EffectiveFenceCall call) {
		for (EffectiveFenceCall other : alike(call)) {
			if (other.victim() != call.victim()) {
				return Optional.of(other.victim());
			}
		}
		return Optional.empty();
	}
}
