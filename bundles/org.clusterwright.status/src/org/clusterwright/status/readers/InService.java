package org.clusterwright.status.readers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What it means that a resource is in service: it runs, and it is promoted if it is promotable. */
public final class InService {
	private InService() {
	}

	/** The IDs of the primitives that are in service. What ran on a node that is lost does not count. */
	public static Set<String> primitives(CrmMon report) {
		return primitives(report, report.nodes().stream().filter(CrmMon.Node::isUnclean).map(CrmMon.Node::name)
				.collect(Collectors.toSet()));
	}

	/** The same, with these nodes as the lost ones. */
	public static Set<String> primitives(CrmMon report, Set<String> gone) {
		return report.resources().stream().flatMap(top -> instances(top, gone).stream()).map(CrmMon.Instance::id)
				.collect(Collectors.toCollection(TreeSet::new));
	}

	/**
	 * What is in service before a change, and not after it. Fence devices work while they are stopped.
	 *
	 * @param gone nodes that are dead afterward. What Pacemaker does not manage still seems to run there.
	 * @return for the ID of each such primitive or bundle, that of the resource at the top
	 */
	public static Map<String, String> lost(List<CrmMon.Resource> before, List<CrmMon.Resource> after,
			Set<String> gone) {
		Map<String, String> lost = new LinkedHashMap<>();
		before.forEach(top -> parts(top, Set.of()).forEach(id -> lost.put(id, top.id())));
		after.forEach(top -> parts(top, gone).forEach(lost::remove));
		return lost;
	}

	private static List<String> parts(CrmMon.Resource top, Set<String> gone) {
		List<CrmMon.Instance> serving = instances(top, gone).stream()
				.filter(one -> !one.isFenceDevice() && !one.isDisabled() && !one.isOrphaned()).toList();
		List<String> ids = serving.stream().map(CrmMon.Instance::id).collect(Collectors.toCollection(ArrayList::new));
		if (top.kind() == CrmMon.Kind.BUNDLE) {
			// Each replica has a container of its own name, and crm_mon does not say whether a bundle is promotable.
			Predicate<String> isImplicit = id -> id.startsWith(top.id() + "-");
			ids.removeIf(isImplicit);
			boolean isBare = top.instances().stream().map(CrmMon.Instance::id).allMatch(isImplicit);
			if (serving.stream().anyMatch(one -> isBare || one.isPromoted())) {
				ids.add(top.id());
			}
		}
		return ids;
	}

	private static List<CrmMon.Instance> instances(CrmMon.Resource top, Set<String> gone) {
		List<CrmMon.Instance> running = running(top.instances(), gone);
		return !top.isPromotable() || hasPrimary(running) ? running : List.of();
	}

	public static List<CrmMon.Instance> running(List<CrmMon.Instance> all, Set<String> gone) {
		return all.stream().filter(one -> runs(one) && (one.nodes().isEmpty() || !gone.containsAll(one.nodes())))
				.toList();
	}

	/** Also true if none is meant to be promoted. */
	public static boolean hasPrimary(List<CrmMon.Instance> running) {
		return running.stream().anyMatch(one -> one.isPromoted() || one.targetRole().matches("(?i)unpromoted|slave"));
	}

	private static boolean runs(CrmMon.Instance instance) {
		return instance.isActive() && (!instance.isFailed() || instance.isFailureIgnored());
	}
}
