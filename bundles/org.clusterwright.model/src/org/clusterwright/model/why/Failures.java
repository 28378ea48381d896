package org.clusterwright.model.why;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.placement.Traits;

/** The failures for which Pacemaker has closed a node, or all nodes. */
final class Failures {
	private static final String EVERYWHERE = "";

	private final CibStatus status;
	/** By resource and node; for a node as a whole, by the node alone. */
	private final Map<List<String>, List<Blocker>> closed = new HashMap<>();

	Failures(CibStatus status) {
		this.status = status;
		status.primitives().forEach(primitive -> status.nodes.forEach(
				node -> status.places(primitive, node).forEach(place -> judge(primitive, node, place))));
	}

	List<Blocker> of(CibResource resource, String node) {
		String id = owner(resource).id();
		return Stream.of(List.of(id, node), List.of(id, EVERYWHERE), List.of(node))
				.flatMap(key -> closed.getOrDefault(key, List.of()).stream()).toList();
	}

	/** A failure inside an anonymous clone bans the whole clone. */
	private static CibResource owner(CibResource primitive) {
		return primitive.top().isClone() && !Traits.flag(primitive.top(), "globally-unique", false) ? primitive.top()
				: primitive;
	}

	private void judge(CibResource primitive, String node, String place) {
		List<OperationResult> all = status.history(primitive, place).stream()
				.flatMap(history -> CibStatus.results(history).stream()).filter(OperationResult::hasFailed).toList();
		List<OperationResult> failures = all.stream()
				.filter(failure -> !status.onFail(primitive, failure).equals("ignore")).toList();
		long last = values("last-failure-", primitive, place).mapToLong(CibStatus::number).max().orElse(0);
		String id = owner(primitive).id();
		String where = " on " + status.called.apply(node);
		for (OperationResult failure : failures.reversed()) {
			String policy = status.onFail(primitive, failure);
			boolean isLast = status.role(primitive, node).isEmpty();
			if (!policy.equals("block") && hasExpired(primitive, Math.max(last, failure.number("last-rc-change")))) {
				continue;
			} else if (failure.isFatal() || waitsToReconnect(primitive, failure) || policy.equals("stop")
					|| policy.equals("block") && isLast) {
				add(List.of(id, status.isHeard(node) || status.fences() ? EVERYWHERE : node), primitive, node,
						"has failed" + where + ", and is not tried on any node", Optional.of(failure));
			} else if (policy.equals("standby") || policy.equals("fence") && isLast) {
				add(List.of(node), primitive, node, "has failed" + where + ", which "
						+ (policy.equals("fence") ? "gets that node fenced" : "puts that node in standby"),
						Optional.of(failure));
			} else if (failure.isHard() || failure.task().equals("stop")) {
				add(List.of(id, node), primitive, node, "cannot run" + where, Optional.of(failure));
			} else {
				continue;
			}
			return;
		}
		int count = values("fail-count-", primitive, place).mapToInt(Scores::parse).reduce(0, Scores::add);
		int threshold = primitive.meta("migration-threshold").map(Scores::parse).orElse(Scores.INFINITY);
		if (threshold > 0 && count >= threshold && all.size() == failures.size() && !hasExpired(primitive, last)) {
			// The failures of a guest node's connection count for its machine.
			String banned = status.graph.implied().node(id).filter(remote -> !remote.isOfBundle())
					.flatMap(RemoteNode::container).map(CibResource::id).orElse(id);
			add(List.of(banned, node), primitive, node, count == Scores.INFINITY ? "has failed, and is not retried"
					+ where
					: "has reached its limit of " + threshold + (threshold == 1 ? " failure" : " failures") + where,
					failures.reversed().stream().findFirst());
		}
	}

	private static boolean waitsToReconnect(CibResource connection, OperationResult failure) {
		return failure.number("interval") > 0
				&& connection.parameter("reconnect_interval").flatMap(Span::millis).orElse(0L) > 0;
	}

	/** Their names go on with the number of an instance, or with the operation. */
	private Stream<String> values(String prefix, CibResource primitive, String node) {
		String name = prefix + primitive.id();
		return status.attributes(node).entrySet().stream().filter(pair -> pair.getKey().startsWith(name)
				&& pair.getKey().substring(name.length()).matches("(:[0-9]+)?(#.*)?")).map(Map.Entry::getValue);
	}

	private boolean hasExpired(CibResource primitive, long time) {
		long timeout = primitive.meta("failure-timeout").flatMap(Span::millis).orElse(0L) / 1000;
		return timeout > 0 && time > 0 && status.dates.now().toEpochSecond() > time + timeout;
	}

	private void add(List<String> key, CibResource primitive, String node, String what,
			Optional<OperationResult> failure) {
		closed.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Blocker(BlockKind.FAILED, primitive.id(),
				status.called.apply(node), "", what + failure.map(last -> " (" + last.text() + ")").orElse(""),
				failure.flatMap(last -> last.element().value("exit-reason")).orElse(""),
				failure.flatMap(last -> formerNode(primitive, node, last)).map(status.called).orElse("")));
	}

	/** Where it ran before a start closed all nodes. */
	private Optional<String> formerNode(CibResource primitive, String node, OperationResult failure) {
		if (failure.number("rc-code") != 6 || !failure.task().equals("start") || primitive.top().hasInstances()) {
			return Optional.empty();
		}
		for (String other : status.nodes) {
			List<OperationResult> results = status.history(primitive, other).stream()
					.flatMap(history -> CibStatus.results(history).stream()).toList();
			if (!other.equals(node) && status.isHeard(other) && !status.has(other, "standby")
					&& results.stream().noneMatch(OperationResult::hasFailed)
					&& results.stream().anyMatch(result -> result.task().equals("stop"))) {
				return Optional.of(other);
			}
		}
		return Optional.empty();
	}
}
