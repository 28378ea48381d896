package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;

/** Finds the resources that left one node and then served on another. A clone moves only by its promotion. */
final class Moves {
	/** Unless the scheduler has planned it, a start after a longer pause is not part of a move. */
	private static final long LONGEST_PAUSE_MILLIS = 600_000;
	private static final long NEAR_MILLIS = 60_000;

	/** @param end {@link IncidentTimeline#NEVER} if no line shows that it arrived */
	private record Leg(String resource, String from, String to, long begin, long end, boolean isLive) {
	}

	private record Departure(String node, long time) {
	}

	private record Plan(String from, String to, long time, boolean isLive) {
	}

	private final IncidentTimeline timeline;
	private final Map<String, List<NodeIncident>> incidents = new HashMap<>();
	private final Set<String> clones = new HashSet<>();
	/** These three are by resource. */
	private final Map<String, Logged> serving = new HashMap<>();
	private final Map<String, Departure> departures = new HashMap<>();
	private final Map<String, Plan> plans = new HashMap<>();
	private final List<Leg> legs = new ArrayList<>();

	Moves(IncidentTimeline timeline, List<NodeIncident> all, long until) {
		this.timeline = timeline;
		all.forEach(each -> incidents.computeIfAbsent(each.node(), _ -> new ArrayList<>()).add(each));
		for (Logged line : timeline.all()) {
			if (line.is("service-promoted", "service-demoted") || !line.word("service").equals(line.resource())) {
				clones.add(line.resource());
			}
		}
		timeline.between(-IncidentTimeline.NEVER, until).filter(line -> !timeline.isFenceDevice(line.resource()))
				.forEach(this::add);
		List.copyOf(plans.keySet()).forEach(this::abandon);
		legs.sort(Comparator.comparingLong(Leg::begin).thenComparing(Leg::resource));
	}

	private void add(Logged line) {
		String id = line.resource();
		if (line.is("service-planned")) {
			planned(line);
		} else if (clones.contains(id) ? line.is("service-demoted")
				: line.is("service-stop-begun", "service-stopping", "service-stopped")) {
			left(line);
		} else if (clones.contains(id) ? line.is("service-promoted") : line.is("service-started", "service-watched")) {
			arrived(line);
		} else if (line.is("service-migrated")) {
			legs.add(new Leg(id, line.host(), line.node(), line.time(), line.time(), true));
			serving.put(id, line);
		} else if (line.is("booted")) {
			// The last lines before a crash are often lost, so it may have started there.
			plans.keySet().stream().filter(planned -> plans.get(planned).to().equals(line.host())).toList()
					.forEach(this::abandon);
		}
	}

	/** No line shows the end of this plan, as when the log of the other node is missing. */
	private void abandon(String id) {
		Plan plan = plans.remove(id);
		Departure left = departures.remove(id);
		if (plan != null && !plan.from().equals(plan.to())) {
			long begin = left != null && left.node().equals(plan.from()) ? left.time() : plan.time();
			legs.add(new Leg(id, plan.from(), plan.to(), begin, IncidentTimeline.NEVER, false));
		}
	}

	private void left(Logged line) {
		String id = line.resource();
		Logged arrival = serving.get(id);
		if (arrival != null && !arrival.node().equals(line.node()) && !plans.containsKey(id)
				&& line.time() - arrival.time() <= NEAR_MILLIS) {
			// After a migration, the old node may stop it only when it runs on the new one.
			return;
		}
		Departure known = departures.get(id);
		// After a failed start elsewhere, it has been away since it left the node where it worked.
		if (known == null || line.time() - known.time() > LONGEST_PAUSE_MILLIS && !plans.containsKey(id)) {
			departures.put(id, new Departure(line.node(), line.time()));
		}
	}

	private void planned(Logged line) {
		String id = line.resource();
		String change = line.word("change");
		// A role may stand before each node.
		List<String> places = Stream.of(line.word("places").split("->"))
				.map(place -> timeline.names().of(place.strip().replaceFirst(".* ", ""))).toList();
		if (places.size() == 2 && change.matches("Move|Migrate|Recover") && !clones.contains(id)) {
			Departure left = departures.get(id);
			if (left != null && !left.node().equals(places.getFirst()) && !change.equals("Recover")) {
				// It has run on another node meanwhile.
				abandon(id);
			}
			plans.put(id, new Plan(places.getFirst(), places.getLast(), line.time(), change.equals("Migrate")));
		} else if (change.equals("Stop")) {
			plans.remove(id);
		}
	}

	private void arrived(Logged line) {
		String id = line.resource();
		Plan plan = plans.get(id);
		// A check that was under way may still answer from the node that the resource is to leave.
		if (line.is("service-watched") && plan != null && plan.from().equals(line.node())
				&& !departures.containsKey(id)) {
			return;
		}
		Logged before = serving.put(id, line);
		Departure left = departures.remove(id);
		plans.remove(id);
		if (left == null && (plan != null || before != null)) {
			String from = plan != null ? plan.from() : before.node();
			left = loss(from, line.time()).filter(time -> plan != null || time >= before.time())
					.or(() -> Optional.ofNullable(plan).map(Plan::time))
					.map(time -> new Departure(from, time)).orElse(null);
		}
		if (left != null && !left.node().equals(line.node())
				&& (plan != null || line.time() - left.time() <= LONGEST_PAUSE_MILLIS)) {
			long begin = Math.min(left.time(), loss(left.node(), left.time()).orElse(left.time()));
			legs.add(new Leg(id, left.node(), line.node(), begin, line.time(),
					plan != null && plan.isLive() && !line.is("service-started")));
		}
	}

	/** Since when the node has been lost, if it is at this time. */
	private Optional<Long> loss(String node, long time) {
		return incidents.getOrDefault(node, List.of()).stream()
				.filter(incident -> incident.begin() <= time && time <= incident.outage().end())
				.map(incident -> new ServiceRecovery(incident).begin()).filter(begin -> begin <= time)
				.max(Long::compare);
	}

	/** What takes the same way at the same time is one move. */
	List<Move> since(long since) {
		List<List<Leg>> groups = new ArrayList<>();
		Map<List<Object>, List<Leg>> latest = new HashMap<>();
		for (Leg leg : legs) {
			List<Object> way = List.of(leg.from(), leg.to(), leg.isLive(), leg.end() == IncidentTimeline.NEVER);
			List<Leg> group = latest.get(way);
			if (group == null || leg.begin() - group.getLast().begin() > NEAR_MILLIS
					|| group.stream().anyMatch(other -> other.resource().equals(leg.resource()))) {
				group = new ArrayList<>();
				groups.add(group);
				latest.put(way, group);
			}
			group.add(leg);
		}
		return groups.stream()
				.filter(group -> group.stream().anyMatch(leg -> since <= (leg.end() == IncidentTimeline.NEVER
				? leg.begin() : leg.end()))).map(this::move).toList();
	}

	private Move move(List<Leg> group) {
		Leg first = group.getFirst();
		Leg longest = Collections.max(group, Comparator.comparingLong(leg -> leg.end() - leg.begin()));
		List<String> ids = group.stream().map(Leg::resource).toList();
		String way = " from " + first.from() + " to " + first.to() + occasion(first, ids) + ".";
		long away = first.isLive() ? 0 : longest.end() - longest.begin();
		String what = WordList.of(ids);
		if (first.end() == IncidentTimeline.NEVER) {
			what += (ids.size() == 1 ? " was" : " were") + " to move" + way + " These logs do not show a start there.";
		} else if (first.isLive()) {
			what += " migrated live" + way;
		} else {
			what += " moved" + way + (ids.size() == 1 ? " It was away for "
					: " " + longest.resource() + " was away longest, for ") + IncidentTimeline.duration(away) + ".";
		}
		return new Move(first.begin(), ids, first.from(), first.to(),
				first.end() == IncidentTimeline.NEVER ? OptionalLong.empty()
				: OptionalLong.of(Math.round(away / 1000.0)),
				what);
	}

	/** The logs do not state why the scheduler moves something, but they show what came just before. */
	private String occasion(Leg leg, List<String> ids) {
		long from = leg.begin() - NEAR_MILLIS;
		long to = leg.begin() + IncidentTimeline.MOMENT;
		Optional<String> failed = timeline.between(from, to, "operation-failed", "service-failed", "action-failed")
				.map(Logged::resource).filter(ids::contains).findFirst();
		if (loss(leg.from(), leg.begin()).isPresent()) {
			return ", after the loss of " + leg.from();
		} else if (failed.isPresent()) {
			return ", after a failure of " + failed.get();
		} else if (timeline.between(from, to, "shutdown", "manager-stopping")
				.anyMatch(line -> line.node().equals(leg.from()))) {
			return ", as " + leg.from() + " was shutting down";
		} else if (timeline.between(from, to, "node-back").anyMatch(line -> line.node().equals(leg.to()))) {
			return ", just after " + leg.to() + " had joined";
		}
		return "";
	}
}
