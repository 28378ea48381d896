package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.core.status.Tags.Tag;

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
		List<Tag> tags = Tags.of(text);
		Optional<Tag> controller = tags.stream().filter(t -> t.name().equals("current_dc")).findFirst();
		List<Tag> nodes = tags.stream().filter(t -> t.name().equals("node")).toList();
		return controller.map(dc -> new PacemakerView(dc.is("present"), dc.is("with_quorum"),
				nodes.stream().filter(n -> n.is("online") && !n.is("pending")).map(n -> called.apply(n.get("name"))).toList(),
				nodes.stream().filter(n -> n.is("unclean")).map(n -> called.apply(n.get("name"))).toList(), resources(tags, called)));
	}

	public Optional<Resource> resource(String id) {
		return resources.stream().filter(r -> r.id().equals(id)).findFirst();
	}

	private static List<Resource> resources(List<Tag> tags, UnaryOperator<String> called) {
		List<Resource> found = new ArrayList<>();
		int section = tags.stream().map(Tag::name).toList().indexOf("resources");
		List<Tag> all = section < 0 ? List.of() : inside(tags, section);
		for (int i = 0; i < all.size(); i++) {
			Tag top = all.get(i);
			if (top.depth() == all.getFirst().depth() && !top.get("resource_agent").startsWith("stonith:")) {
				List<Tag> tree = all.subList(i, i + 1 + inside(all, i).size());
				Map<String, List<String>> members = members(tree, called);
				List<String> nodes = members.values().stream().flatMap(List::stream).distinct().filter(n -> members.values().stream().allMatch(on -> on.contains(n))).toList();
				List<String> banned = tags.stream().filter(t -> t.name().equals("ban") && t.get("resource").equals(top.get("id"))).map(t -> called.apply(t.get("node"))).toList();
				boolean disabled = tree.stream().anyMatch(t -> t.is("disabled") || t.get("target_role").equalsIgnoreCase("stopped"));
				found.add(new Resource(top.get("id"), top.name().equals("clone"), disabled, List.copyOf(members.keySet()), nodes, banned));
			}
		}
		return found;
	}

	/** Where each primitive runs. The instances of a clone are one. */
	private static Map<String, List<String>> members(List<Tag> tree, UnaryOperator<String> called) {
		Map<String, List<String>> members = new LinkedHashMap<>();
		for (int i = 0; i < tree.size(); i++) {
			Tag tag = tree.get(i);
			if (tag.name().equals("resource")) {
				List<String> nodes = members.computeIfAbsent(tag.get("id").replaceFirst(":\\d+$", ""), id -> new ArrayList<>());
				if (tag.is("active") && !tag.is("failed") && ACTIVE.contains(tag.get("role")) && !tag.get("pending").equals("Starting")) {
					inside(tree, i).forEach(node -> nodes.add(called.apply(node.get("name"))));
				}
			}
		}
		return members;
	}

	private static List<Tag> inside(List<Tag> tags, int parent) {
		return tags.stream().skip(parent + 1).takeWhile(t -> t.depth() > tags.get(parent).depth()).toList();
	}
}
