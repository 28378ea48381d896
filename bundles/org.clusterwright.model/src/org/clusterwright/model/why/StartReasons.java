package org.clusterwright.model.why;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.placement.Layout;

/** Explains a predicted first start, as {@link Explainer} does a running cluster. For one thread. */
public final class StartReasons {
	private static final int MOST_CAUSES = 3;
	private static final int MOST_LINKS = 3;

	/**
	 * @param text clauses
	 * @param advice whole sentences
	 */
	public record Reason(String text, String advice) {
	}

	private final CibStatus status;
	private final Dependencies dependencies;
	private final Loops loops;
	private final Layout layout;

	/** @param cib without a status. It is changed, so nothing else may use it. */
	public StartReasons(ResourceGraph cib, Layout layout) {
		this.layout = layout;
		status = new CibStatus(cib, Instant.EPOCH.atOffset(ZoneOffset.UTC), UnaryOperator.identity());
		dependencies = new Dependencies(status, new Obstacles(status, true), layout);
		loops = new Loops(status, dependencies, layout);
	}

	/** @param id of a primitive or bundle that the layout leaves stopped */
	public Reason of(String id) {
		CibResource resource = status.graph.resource(id).orElseThrow();
		Dependencies.Found found = loops.of(resource, Role.STARTED);
		List<String> open = new ArrayList<>();
		for (String node : found.isEmpty() ? dependencies.candidates(resource) : List.<String>of()) {
			Dependencies.Found there = dependencies.of(resource, node, Role.STARTED);
			if (there.isEmpty()) {
				heldElsewhere(resource, node).ifPresentOrElse(there::add, () -> open.add(node));
			}
			found.add(there);
		}
		if (!open.isEmpty() || found.isEmpty()) {
			return new Reason(layout.waitsFor(resource).map(other -> id + " waits in vain for " + other)
					.orElse("no node is left for " + id + " once the other resources are placed"),
					"Check its constraints, and those of the resources that it is tied to.");
		}
		List<Blocker> causes = new ArrayList<>(found.ways().keySet());
		causes.sort(Comparator.comparing(Blocker::kind));
		Set<String> clauses = new LinkedHashSet<>();
		for (Blocker cause : causes.subList(0, Math.min(MOST_CAUSES, causes.size()))) {
			List<String> links = found.ways().get(cause);
			clauses.addAll(links.size() > MOST_LINKS ? List.of(links.getFirst(), "in the end, " + links.getLast())
					: links);
			clauses.add(cause.says());
		}
		if (causes.size() > MOST_CAUSES) {
			clauses.add("and " + (causes.size() - MOST_CAUSES) + " more");
		}
		return new Reason(String.join("; ", clauses), advice(causes.getFirst()));
	}

	/** The start of a group holds the rest on its node. */
	private Optional<Blocker> heldElsewhere(CibResource resource, String node) {
		if (!resource.top().isGroup()) {
			return Optional.empty();
		}
		CibResource head = resource.top().children().getFirst();
		return layout.nodes(head).stream().filter(host -> !host.equals(node)).findFirst().map(host -> Blocker
				.of(BlockKind.TOGETHER, resource.id(), "").with("", head + ", which is on " + host));
	}

	/** A design has nothing that could be moved. */
	private static String advice(Blocker cause) {
		return switch (cause.kind()) {
			case TOGETHER -> "Keep all that it needs on one node, with a group or a chain of colocations.";
			case APART -> "Give that colocation a finite score, or allow more nodes.";
			case FULL -> "Add capacity, or correct the utilization.";
			default -> cause.advice();
		};
	}
}
