package org.clusterwright.model.why;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Traits;
import org.clusterwright.model.text.WordList;

/** What keeps one primitive off one node, whatever the other resources do. */
final class Obstacles {
	final LocationScores locations;
	/** Those that an agent may end by itself, once it runs. */
	final Set<Blocker> provisional = new HashSet<>();
	private final CibStatus status;
	private final Scheduler scheduler;
	private final Failures failures;
	private final List<ConfigElement> tickets;
	private final boolean lacksFenceDevice;
	private final boolean isPredicted;

	/** @param isPredicted whether to assume, as the scheduler does, that all is managed and has a promotion score */
	Obstacles(CibStatus status, boolean isPredicted) {
		this.isPredicted = isPredicted;
		this.status = status;
		scheduler = status.scheduler;
		locations = new LocationScores(status);
		lacksFenceDevice = status.fences() && status.primitives().noneMatch(CibResource::isFenceDevice)
				&& !CibResource.isTrue(status.property("have-watchdog", ""));
		failures = new Failures(status);
		tickets = status.graph.cib().section("constraints").stream().filter(one -> one.tag().equals("rsc_ticket"))
				.toList();
	}

	/** While there is one of these, Pacemaker neither starts it nor stops it. */
	List<Blocker> freezes(CibResource primitive, String node) {
		if (isPredicted) {
			return List.of();
		}
		List<Blocker> found = new ArrayList<>();
		if (CibResource.isTrue(status.property("maintenance-mode", ""))) {
			found.add(Blocker.of(BlockKind.MAINTENANCE, "", ""));
		}
		if (lacksFenceDevice) {
			found.add(Blocker.of(BlockKind.NO_FENCE_DEVICE, "", ""));
		}
		setters(primitive, "is-managed", value -> !CibResource.isTrue(value) && !value.equals("default"))
				.forEach(id -> found.add(Blocker.of(BlockKind.UNMANAGED, id, "")));
		setters(primitive, "maintenance", CibResource::isTrue)
				.forEach(id -> found.add(Blocker.of(BlockKind.UNMANAGED, id, "")));
		status.nodes.stream().filter(other -> status.has(other, "maintenance") && (other.equals(node)
				|| !primitive.top().hasInstances() && status.role(primitive, other).isPresent()))
				.forEach(other -> found.add(ofNode(BlockKind.NODE_MAINTENANCE, other)));
		return found;
	}

	/** The resources that give it such a meta attribute; the outermost one if that is a default. */
	private List<String> setters(CibResource primitive, String name, Predicate<String> isSo) {
		if (primitive.meta(name).filter(isSo).isEmpty()) {
			return List.of();
		}
		List<String> ids = CibStatus.lineage(primitive).stream().filter(outer -> Optional
				.ofNullable(status.graph.values(outer.element(), "meta_attributes").get(name)).map(Effective::value)
				.filter(isSo).isPresent()).map(CibResource::id).toList();
		return ids.isEmpty() ? List.of(primitive.top().id()) : ids;
	}

	List<Blocker> toRun(CibResource primitive, String node) {
		List<Blocker> found = new ArrayList<>(failures.of(primitive, node));
		boolean isThere = status.role(primitive, node).isPresent();
		addOfCluster(primitive, isThere, found);
		addOfNode(primitive, node, found);
		setters(primitive, "target-role", "stopped"::equalsIgnoreCase)
				.forEach(id -> found.add(Blocker.of(BlockKind.DISABLED, id, "")));
		addTickets(primitive, false, isThere, found);
		addBans(primitive, node, false, isThere ? scheduler.traits(primitive).stickiness() : 0, found);
		locations.lacksAdmission(primitive, node).ifPresent(setting -> found.add(
				Blocker.of(BlockKind.NOT_ADMITTED, primitive.top().id(), status.called.apply(node)).with("", setting)));
		if (CibResource.isTrue(status.property("shutdown-lock", "")) && !primitive.top().hasInstances()) {
			status.nodes.stream().filter(other -> !other.equals(node) && isLocked(primitive, other)).forEach(other ->
					found.add(Blocker.of(BlockKind.SHUTDOWN_LOCK, primitive.id(), status.called.apply(other))));
		}
		return found;
	}

	private boolean isLocked(CibResource primitive, String node) {
		long limit = Span.millis(status.property("shutdown-lock-limit", "0")).orElse(0L) / 1000;
		return status.has(node, "shutdown") && status.role(primitive, node).isPresent()
				|| status.history(primitive, node).stream().flatMap(history -> history.value("shutdown-lock").stream())
						.map(CibStatus::number).anyMatch(since -> since > 0
								&& (limit == 0 || status.dates.now().toEpochSecond() <= since + limit));
	}

	private void addOfCluster(CibResource primitive, boolean isThere, List<Blocker> found) {
		if (scheduler.stopsAll()) {
			found.add(Blocker.of(BlockKind.ALL_STOPPED, "", ""));
		}
		String requires = primitive.meta("requires").orElse(primitive.isFenceDevice() ? "quorum" : "fencing");
		String policy = status.property("no-quorum-policy", "stop");
		if (status.isKnown() && !CibResource.isTrue(status.graph.cib().root().value("have-quorum").orElse(""))
				&& !requires.equals("nothing") && !policy.equals("ignore") && !(isThere && policy.equals("freeze"))) {
			found.add(Blocker.of(BlockKind.NO_QUORUM, "", ""));
		}
		if (!isThere && requires.endsWith("fencing")) {
			scheduler.nodes().stream().filter(node -> status.presence(node) == CibStatus.Presence.LOST)
					.forEach(node -> found.add(ofNode(BlockKind.UNFENCED, node)));
		}
	}

	private void addOfNode(CibResource primitive, String node, List<Blocker> found) {
		found.addAll(switch (scheduler.nodes().contains(node) ? status.presence(node) : CibStatus.Presence.ONLINE) {
			case ONLINE -> List.<Blocker>of();
			case JOINING -> List.of(ofNode(BlockKind.CHANGING, node).with("", "still joining"));
			case LEAVING -> List.of(ofNode(BlockKind.CHANGING, node).with("", "shutting down"));
			case OFFLINE -> List.of(ofNode(BlockKind.OFFLINE, node));
			case LOST -> List.of(ofNode(BlockKind.UNFENCED, node));
		});
		if (status.has(node, "standby")) {
			found.add(ofNode(BlockKind.STANDBY, node));
		}
		int health = scheduler.health(scheduler.index(node));
		if (health < 0 && !Traits.flag(primitive.top(), "allow-unhealthy-nodes", false)
				&& Scores.add(health, LocationScores.sum(locations.of(primitive, node, false))) < 0) {
			found.add(ofNode(BlockKind.UNHEALTHY, node).with("", locations.values(status.attributes(node).keySet()
					.stream().filter(name -> name.startsWith("#health")).toList(), node)));
		}
	}

	private Blocker ofNode(BlockKind kind, String node) {
		return Blocker.of(kind, "", status.called.apply(node));
	}

	private void addBans(CibResource primitive, String node, boolean toPromote, int bonus, List<Blocker> found) {
		List<LocationScores.Entry> entries = locations.of(primitive, node, toPromote);
		if (Scores.add(LocationScores.sum(entries), bonus) >= 0) {
			return;
		}
		entries.stream().filter(entry -> entry.score() < 0).forEach(entry -> {
			found.add(locations.blocker(entry, node, toPromote));
			if (found.getLast().kind() == BlockKind.ATTRIBUTE && (!status.isHeard(node) || status.has(node, "standby")
					|| !status.isKnown() || scheduler.stopsAll())
					&& entry.attributes().stream().noneMatch(status.attributes(node)::containsKey)) {
				provisional.add(found.getLast());
			}
		});
	}

	private void addTickets(CibResource primitive, boolean toPromote, boolean isThere, List<Blocker> found) {
		for (ConfigElement constraint : status.isKnown() ? tickets : List.<ConfigElement>of()) {
			String ticket = constraint.value("ticket").orElse("");
			List<ConfigElement> states = status.graph.cib().root().child("status")
					.flatMap(all -> all.child("tickets")).stream().flatMap(all -> all.children().stream())
					.filter(state -> state.id().equals(ticket) && CibResource.isTrue(state.value("granted").orElse("")))
					.toList();
			String policy = constraint.value("loss-policy").orElse("");
			if (states.stream().anyMatch(state -> !CibResource.isTrue(state.value("standby").orElse("")))
					|| states.isEmpty() && isThere && policy.equals("freeze")) {
				continue;
			}
			constraint.all().filter(part -> toPromote == (!policy.equals("stop")
					&& Role.of(part.value("rsc-role").or(() -> part.value("role")).orElse("")) == Role.PROMOTED))
					.flatMap(part -> Stream.concat(part.value("rsc").stream(),
							part.children("resource_ref").stream().map(ConfigElement::id)))
					.flatMap(id -> status.graph.named(id).stream()).filter(CibStatus.lineage(primitive)::contains)
					.forEach(owner -> found.add(Blocker.of(BlockKind.TICKET, owner.id(), "").with(ticket,
							ticket + ", which is " + (states.isEmpty() ? "not granted here" : "in standby"))));
		}
	}

	/** Beyond those to run. */
	List<Blocker> toPromote(CibResource primitive, String node) {
		List<Blocker> found = new ArrayList<>();
		boolean isThere = status.isOn(primitive, node, Role.PROMOTED);
		addOfCluster(primitive, isThere, found);
		setters(primitive, "target-role", role -> Role.of(role) == Role.UNPROMOTED).forEach(id -> found.add(
				Blocker.of(BlockKind.KEPT_UNPROMOTED, id, "").with("", primitive.meta("target-role").orElseThrow())));
		addTickets(primitive, true, isThere, found);
		OptionalInt score = isPredicted ? OptionalInt.of(Scheduler.PROMOTION_SCORE)
				: promotionScore(primitive.top(), node);
		addBans(primitive, node, true, Math.max(0, score.orElse(0)), found);
		int bonus = Math.max(0, LocationScores.sum(locations.of(primitive, node, true)));
		if (Scores.add(score.orElse(-1), bonus) < 0) {
			String id = primitive.top().primitives().getFirst().id();
			// Agents such as pgsql keep their reason in attributes of their own.
			List<String> own = status.attributes(node).keySet().stream()
					.filter(name -> name.startsWith(id + "-") && name.endsWith("status")).toList();
			String instance = status.history(primitive.top().primitives().getFirst(), node).stream()
					.filter(history -> status.role(primitive, history).isPresent()).map(ConfigElement::id).findFirst()
					.orElse(id);
			found.add(Blocker.of(BlockKind.PROMOTION_SCORE, id, status.called.apply(node)).with("master-" + instance,
					"its score is " + (score.isEmpty() ? "not set" : text(score.getAsInt()))
							+ (own.isEmpty() ? "" : ", and " + locations.values(own, node))
							+ lastPrimary(id).filter(last -> !last.equals(node)).map(status.called)
									.map(last -> "; the last primary was " + last).orElse("")));
			List<String> awaited = withoutLastCommit(primitive, node);
			if (!awaited.isEmpty()) {
				found.set(found.size() - 1, Blocker.of(BlockKind.AWAITS_COMMITS, id, status.called.apply(node))
						.with("master-" + instance, WordList.of(awaited)));
			}
			if (status.role(primitive, node).isEmpty()) {
				provisional.add(found.getLast());
			}
		}
		return found;
	}

	/** redis, mysql and mariadb note it in a property, and pgsql in an attribute of the node. */
	private Optional<String> lastPrimary(String id) {
		return status.graph.property(id + "_REPL_INFO").map(info -> info.value().replaceFirst("\\|.*", ""))
				.filter(name -> !name.isEmpty()).or(() -> status.nodes.stream()
						.filter(node -> "LATEST".equals(status.attributes(node).get(id + "-data-status"))).findFirst());
	}

	OptionalInt promotionScore(CibResource top, String node) {
		return top.primitives().stream().flatMap(primitive -> Stream
				.concat(Stream.of(node), status.places(primitive, node).stream())
				.flatMap(place -> status.attributes(place).entrySet().stream())
				.filter(pair -> pair.getKey().startsWith("master-")
						&& CibStatus.withoutNumber(pair.getKey()).equals("master-" + primitive.id()))
				.map(pair -> Scores.parse(pair.getValue())).max(Integer::compare).stream()).mapToInt(score -> score)
				.reduce(Scores::add);
	}

	static String text(int score) {
		return Math.abs(score) < Scores.INFINITY ? String.valueOf(score) : score < 0 ? "-INFINITY" : "INFINITY";
	}

	/** The nodes that detect_first_master in the galera agent waits for, once this one has reported. */
	private List<String> withoutLastCommit(CibResource primitive, String node) {
		String name = primitive.id() + "-last-committed";
		if (!status.attributes(node).containsKey(name) || !status.nodesOf(primitive, Role.PROMOTED).isEmpty()) {
			return List.of();
		}
		return status.nodes.stream().filter(other -> !status.attributes(other).containsKey(name)
				&& LocationScores.sum(locations.of(primitive, other, false)) >= 0).map(status.called).toList();
	}
}
