package org.clusterwright.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;

/**
 * The cluster as Pacemaker on one node sees it.
 *
 * @param elected whether that node's partition has a controller (DC); until then the rest may be out of date
 * @param unclean the nodes that are lost and not yet fenced
 */
public record PacemakerView(boolean elected, boolean quorate, List<String> online, List<String> unclean, List<Resource> resources) {
	private static final Set<String> ACTIVE = Set.of("Started", "Promoted", "Unpromoted", "Master", "Slave");

	/**
	 * A primitive, group or clone that is not inside another one. Fence devices are left out.
	 *
	 * @param members its primitives
	 * @param nodes   where all of them run
	 * @param banned  where a constraint forbids it
	 */
	public record Resource(String id, boolean cloned, boolean disabled, List<String> members, List<String> nodes, List<String> banned) {
	}

	/**
	 * From the XML of {@code crm_mon}; absent if the text is something else.
	 *
	 * @param called turns the cluster's name for a node into the one to use
	 */
	public static Optional<PacemakerView> of(String text, UnaryOperator<String> called) {
		return CrmMon.read(text).map(report -> new PacemakerView(report.hasController(), report.hasQuorum(),
				report.nodes().stream().filter(n -> n.isOnline() && !n.isJoining()).map(n -> called.apply(n.name())).toList(),
				report.nodes().stream().filter(CrmMon.Node::isUnclean).map(n -> called.apply(n.name())).toList(),
				report.resources().stream()
						.filter(top -> top.kind() != CrmMon.Kind.PRIMITIVE || !top.instances().getFirst().isFenceDevice())
						.map(top -> resource(top, report, called)).toList()));
	}

	public Optional<Resource> resource(String id) {
		return resources.stream().filter(r -> r.id().equals(id)).findFirst();
	}

	private static Resource resource(CrmMon.Resource top, CrmMon report, UnaryOperator<String> called) {
		Map<String, List<String>> members = new LinkedHashMap<>();
		for (Instance instance : top.instances()) {
			List<String> nodes = members.computeIfAbsent(instance.id(), id -> new ArrayList<>());
			if (instance.isActive() && !instance.isFailed() && ACTIVE.contains(instance.role())
					&& !instance.pending().equals("Starting")) {
				instance.nodes().forEach(node -> nodes.add(called.apply(node)));
			}
		}
		List<String> nodes = members.values().stream().flatMap(List::stream).distinct()
				.filter(n -> members.values().stream().allMatch(on -> on.contains(n))).toList();
		List<String> banned = report.bans().stream().filter(ban -> ban.resource().equals(top.id()))
				.map(ban -> called.apply(ban.node())).toList();
		return new Resource(top.id(), top.kind() == CrmMon.Kind.CLONE,
				top.isDisabled() || top.instances().stream().anyMatch(Instance::isDisabled),
				List.copyOf(members.keySet()), nodes, banned);
	}
}
