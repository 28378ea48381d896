package org.clusterwright.status.state;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;
import org.clusterwright.status.readers.CrmMon.Kind;
import org.clusterwright.status.readers.InService;
import org.clusterwright.status.state.ResourceState.Trait;

/** Fills the state from crm_mon's report, whether that is live or saved, XML or text. */
public final class ReportedState {
	private final CrmMon report;
	private final Set<String> gone = new HashSet<>();
	private final Set<String> failed = new HashSet<>();
	private final Set<String> bannedFromLastNode = new HashSet<>();
	private final Map<String, List<String>> barred = new HashMap<>();
	private final Set<String> bundles = new HashSet<>();
	private final Map<String, NodeCondition> nodes = new LinkedHashMap<>();
	private final boolean hasStandby;

	public ReportedState(CrmMon report) {
		this.report = report;
		report.resources().stream().filter(top -> top.kind() == Kind.BUNDLE).forEach(top -> bundles.add(top.id()));
		report.nodes().stream().filter(node -> bundleOf(node.name()).isEmpty())
				.forEach(node -> nodes.put(node.name(), NodeCondition.of(node)));
		// What Pacemaker does not manage keeps running on a node that has left in order.
		report.nodes().stream().filter(node -> node.isUnclean() && !node.isOnline())
				.forEach(node -> gone.add(node.name()));
		report.failures().forEach(failure -> failed.add(failure.resource()));
		report.failCounts().stream().filter(count -> !gone.contains(count.node())
				&& nodes.get(count.node()) != NodeCondition.STOPPED
				&& (count.isAtThreshold() || count.count() >= CrmMon.INFINITY))
				.forEach(count -> barred.computeIfAbsent(count.resource(), _ -> new ArrayList<>()).add(count.node()));
		List<String> online = report.onlineNodes();
		report.bans().stream().filter(ban -> online.equals(List.of(ban.node())))
				.forEach(ban -> bannedFromLastNode.add(ban.resource()));
		hasStandby = report.nodes().stream().anyMatch(CrmMon.Node::isInStandby);
	}

	/** The bundle for which Pacemaker has made up this container, address or node. */
	public Optional<String> bundleOf(String part) {
		return Optional.of(part.replaceFirst("(-docker|-podman|-ip)?-[\\d.]+$", "")).filter(bundles::contains);
	}

	/** A bundle is one resource, for which one replica is enough. */
	public ShownState shown(boolean listsStopped) {
		Map<String, ResourceState> resources = new LinkedHashMap<>();
		report.resources().stream().flatMap(top -> top.kind() == Kind.BUNDLE ? bundle(top) : primitives(top))
				.forEach(one -> resources.put(one.id(), one));
		return new ShownState(resources, nodes, report.hasController() && report.hasQuorum(), listsStopped);
	}

	public Stream<ResourceState> primitives(CrmMon.Resource top) {
		return states(top, top.instances().stream(), Instance::id);
	}

	/** It serves through what runs inside its containers, if it has such a resource. */
	private Stream<ResourceState> bundle(CrmMon.Resource top) {
		String implicit = ".*:(IPaddr2|remote|docker|podman)";
		boolean isBare = top.instances().stream().allMatch(one -> one.agent().matches(implicit));
		return states(top, top.instances().stream().filter(one -> one.isFailed()
				|| !one.agent().matches(isBare ? ".*:(IPaddr2|remote)" : implicit)), _ -> top.id());
	}

	private Stream<ResourceState> states(CrmMon.Resource top, Stream<Instance> all, Function<Instance, String> id) {
		// crm_mon does not say whether a bundle is promotable.
		boolean isPromotable = top.isPromotable()
				|| top.instances().stream().anyMatch(one -> one.role().matches("Unpromoted|Slave"));
		boolean isUnpromoted = isPromotable && !InService.hasPrimary(InService.running(top.instances(), gone));
		return all.collect(Collectors.groupingBy(id, LinkedHashMap::new, Collectors.toList())).entrySet().stream()
				.map(same -> state(same.getKey(), top, same.getValue(), isUnpromoted));
	}

	private ResourceState state(String id, CrmMon.Resource top, List<Instance> all, boolean isUnpromoted) {
		Map<Trait, Boolean> traits = new EnumMap<>(Map.of(
				Trait.CLONED, top.kind() == Kind.CLONE,
				Trait.BUNDLED, top.kind() == Kind.BUNDLE,
				Trait.UNPROMOTED, isUnpromoted,
				Trait.DISABLED, all.stream().anyMatch(Instance::isDisabled),
				Trait.DELETED, all.stream().allMatch(Instance::isOrphaned),
				Trait.FAILED, all.stream().anyMatch(one -> one.isFailed() && !one.isFailureIgnored()),
				Trait.BLOCKED, all.stream().anyMatch(Instance::isBlocked),
				Trait.UNMANAGED, !all.stream().allMatch(Instance::isManaged),
				Trait.ACTIVE_TWICE, all.stream().anyMatch(Instance::isActiveTwice),
				Trait.RESTING, all.getFirst().isFenceDevice() && !failed.contains(id) && !barred.containsKey(id)
						&& (hasStandby || bannedFromLastNode.contains(id))));
		// Pacemaker counts a resource as active from the moment that it begins to start.
		Map<Boolean, List<Instance>> byStarting = InService.running(all, gone).stream()
				.collect(Collectors.partitioningBy(one -> !one.isFenceDevice()
						&& (one.role().equals("Starting") || one.pending().equals("Starting"))));
		traits.put(Trait.STARTING, !byStarting.get(true).isEmpty());
		traits.values().removeIf(holds -> !holds);
		return new ResourceState(id, top.id(), all.getFirst().agent(),
				ordered(all.stream().filter(Instance::isActive).flatMap(one -> one.nodes().stream())),
				ordered(byStarting.get(false).stream().flatMap(one -> one.nodes().isEmpty() ? Stream.of("")
						: one.nodes().stream()).filter(node -> !gone.contains(node))),
				ordered(all.stream().map(Instance::id).distinct()
						.flatMap(part -> barred.getOrDefault(part, List.of()).stream())), traits.keySet());
	}

	private static Set<String> ordered(Stream<String> names) {
		return names.collect(Collectors.toCollection(LinkedHashSet::new));
	}
}
