package org.clusterwright.model.constraints;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** When a move gives a database another primary, and what the former one then needs. */
public final class PrimaryChange {
	private PrimaryChange() {
	}

	/** The clone whose only primary is tied to a resource, directly or through others. DRBD's needs nothing. */
	public static Optional<CibResource> causedByMoving(ResourceGraph graph, String id) {
		Set<CibResource> seen = new HashSet<>();
		Deque<CibResource> waiting = new ArrayDeque<>();
		graph.resource(id).map(CibResource::top).ifPresent(waiting::add);
		while (!waiting.isEmpty()) {
			CibResource top = waiting.pop();
			if (isDatabase(top)) {
				return Optional.of(top);
			}
			for (Colocation tie : seen.add(top) ? graph.colocations() : List.<Colocation>of()) {
				if (tie.score() > 0 && tie.dependent().top() == top && moves(tie.primary(), tie.primaryRole())) {
					waiting.add(tie.primary().top());
				} else if (tie.score() > 0 && tie.primary().top() == top
						&& moves(tie.dependent(), tie.dependentRole())) {
					waiting.add(tie.dependent().top());
				}
			}
		}
		return Optional.empty();
	}

	private static boolean moves(CibResource resource, Role role) {
		return !resource.top().hasInstances() || role == Role.PROMOTED;
	}

	private static boolean isDatabase(CibResource top) {
		return top.isPromotable() && top.meta("promoted-max").or(() -> top.meta("master-max")).orElse("1").equals("1")
				&& top.primitives().stream().noneMatch(primitive -> primitive.agent().endsWith(":drbd"));
	}

	/**
	 * A clause on what a person has to do on a demoted node. Empty if no such work is known.
	 *
	 * @param type of the agent, such as "pgsql"
	 */
	public static Optional<String> workAfter(String type, Function<String, Optional<String>> parameters) {
		if (type.equals("pgsql")) {
			return Optional.of("it does not start there until you have copied the database from the new primary, and "
					+ "removed PGSQL.lock");
		} else if (type.matches("SAPHana(Controller)?")
				&& parameters.apply("AUTOMATED_REGISTER").filter(CibResource::isTrue).isEmpty()) {
			return Optional.of("you have to register it as a secondary, because AUTOMATED_REGISTER is off");
		}
		return Optional.empty();
	}
}
