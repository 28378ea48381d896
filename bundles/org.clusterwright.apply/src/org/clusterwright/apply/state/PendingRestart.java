package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;

/**
 * A server or guest that has run since before apply changed its files.
 *
 * @param resource     the ID of its primitive
 * @param service      the name under which it is restarted
 * @param isReloadable whether a reload is known to put all of the files into effect
 */
public record PendingRestart(String resource, String service, List<String> nodes, List<String> paths,
		boolean isReloadable) {
	/** The shell functions that read the nodes' records. */
	public static final String FUNCTIONS = DataLines.text(PendingRestart.class, "restarts.sh");
	static final String QUESTION = FUNCTIONS + "ask restarts show_restarts\n";

	/** Those of the design's resources, by the nodes that have answered. */
	public static List<PendingRestart> all(Design design, ClusterState state) {
		Map<String, List<Line>> byResource = new TreeMap<>();
		for (SurveyedNode node : state.nodes()) {
			for (String line : node.answer("restarts").ifKnown().orElse("").lines().toList()) {
				String[] words = line.split(" ", 3);
				if (words.length == 3) {
					byResource.computeIfAbsent(words[0], _ -> new ArrayList<>())
							.add(new Line(node.name(), words[1].equals("reload"), words[2]));
				}
			}
		}
		List<PendingRestart> all = new ArrayList<>();
		byResource.forEach((id, lines) -> Stacks.resources(design.cluster()).flatMap(graph -> graph.resource(id))
				.ifPresent(resource -> all.add(of(design, resource, lines))));
		return all;
	}

	private record Line(String node, boolean isReloadable, String path) {
	}

	private static PendingRestart of(Design design, CibResource resource, List<Line> lines) {
		Set<String> nodes = new TreeSet<>();
		Set<String> paths = new TreeSet<>();
		for (Line line : lines) {
			nodes.add(line.node());
			paths.add(line.path());
		}
		return new PendingRestart(resource.id(), serviceOf(design, resource), List.copyOf(nodes), List.copyOf(paths),
				lines.stream().allMatch(Line::isReloadable));
	}

	/** As operate calls it. */
	public static String serviceOf(Design design, CibResource resource) {
		String top = resource.top().id();
		return ManagedService.all(design.cluster()).stream().filter(service -> service.ids().contains(top))
				.map(ManagedService::name).findFirst().orElse(top);
	}

	/** One line, without a period. */
	public String title() {
		return service + " still runs with the old " + WordList.of(paths) + " on " + WordList.of(nodes);
	}

	public String advice() {
		return "When " + service + " may be interrupted, run " + AdvisedCommand.operate("restart", service) + ".";
	}
}
