package org.clusterwright.prove;

import static org.clusterwright.core.runbook.RunbookCluster.listed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;

/**
 * What was predicted for a test.
 *
 * @param poweredOff the nodes whose power a fence device takes
 * @param fenced     the nodes that are fenced as intended, each with the method
 * @param services   where each runs in the end, by its name: any one of these nodes, or none
 * @param unreachable the services that keep running where their clients cannot reach them
 */
public record Forecast(String summary, boolean race, List<String> poweredOff, Map<String, String> fenced, Map<String, List<String>> services, Times times,
		List<String> unreachable) {
	private static final Set<Fate.Kind> RESTARTED = Set.of(Fate.Kind.STARTED, Fate.Kind.MIGRATED, Fate.Kind.MOVED, Fate.Kind.TWICE);

	/** For the real cluster. */
	static Optional<Forecast> of(Subject subject, Exercise exercise) {
		synchronized (subject) {
			return predict(subject, WhatIf.of(subject.cluster()).withAllStarted(), exercise).map(p -> of(p, exercise));
		}
	}

	/** For a practice cluster in this state. */
	public static Optional<Forecast> of(Subject subject, Exercise exercise, Snapshot before) {
		Map<String, EffectiveNode> placed = new LinkedHashMap<>();
		before.services().forEach(r -> before.nodesOf(r.id()).forEach(node -> placed.put(subject.name(r.id()), subject.node(node))));
		boolean restart = exercise instanceof Exercise.ColdStart || exercise instanceof Exercise.LoneStart;
		synchronized (subject) {
			return predict(subject, WhatIf.of(subject.cluster()).withSimulatedStorage().runningOn(restart ? Map.of() : placed), exercise).map(p -> of(p, exercise));
		}
	}

	/** The services that are predicted to start on another node, by name. */
	static List<String> relocated(Subject subject, Exercise exercise) {
		synchronized (subject) {
			return predict(subject, WhatIf.of(subject.cluster()).withSimulatedStorage(), exercise).stream()
					.flatMap(p -> p.services().stream()).filter(f -> f.isOfService() && RESTARTED.contains(f.kind()))
					.map(Fate::name)
					.toList();
		}
	}

	private static Optional<Prediction> predict(Subject subject, WhatIf whatIf, Exercise exercise) {
		return switch (exercise) {
			case Exercise.ColdStart cold -> Optional.of(whatIf.coldStart(List.of()));
			case Exercise.LoneStart lone -> Optional.of(whatIf.coldStart(subject.cluster().nodes().stream().filter(n -> n != lone.node())
					.flatMap(n -> Parts.of(subject.cluster()).of(Part.Kind.POWER, n.design()).stream()).toList()));
			case Exercise.Move move -> Optional.of(whatIf.migration(move.service(), move.to()));
			default -> Optional.of(exercise.parts()).filter(parts -> !parts.isEmpty()).map(whatIf::failure);
		};
	}

	private static Forecast of(Prediction prediction, Exercise exercise) {
		List<EffectiveNode> unplugged = prediction.failed().stream().filter(p -> p.kind() == Part.Kind.POWER).flatMap(p -> p.node().stream()).toList();
		List<EffectiveNode> hit = prediction.fences().stream().flatMap(f -> f.hit().stream()).filter(n -> !unplugged.contains(n)).distinct().toList();
		List<Fence> fenced = prediction.fences().stream().filter(f -> f.result() == Fence.Result.FENCED).toList();
		Map<String, List<String>> services = new LinkedHashMap<>();
		prediction.services().stream().filter(Fate::isOfService).forEach(f -> services.put(f.name(), Subject.names(f.on().stream().filter(prediction.rack()::isRunning).toList())));
		boolean race = !prediction.race().isEmpty();
		Times times = new Times(prediction.lostAt(), fenced.stream().mapToLong(Fence::atMillis).max(),
				prediction.services().stream().filter(f -> RESTARTED.contains(f.kind())).mapToLong(Fate::atMillis).max());
		boolean repaired = exercise instanceof Exercise.Outage outage && outage.undone() && !prediction.verdict().isWorseThan(Verdict.DEGRADED);
		return new Forecast(repaired ? "Full redundancy returns." : prediction.summary(), race, Subject.names(hit), fenced.stream().collect(Collectors.toMap(f -> f.victim().name().value(), f -> f.method().orElse(""), (a, b) -> a)),
				race ? Map.of() : services, race ? new Times(prediction.lostAt(), Times.NONE.fenced(), Times.NONE.recovered()) : times,
				prediction.services().stream().filter(f -> f.isOfService() && f.kind() == Fate.Kind.UNREACHABLE).map(Fate::name).toList());
	}

	/** The summary with the time. */
	public String headline() {
		return times.total().isEmpty() ? summary : summary.replaceFirst("\\.$", "") + " (" + Times.seconds(times.total().getAsLong()).replace(' ', '\u00a0') + ").";
	}

	/** What a passed test does not show, as a sentence. */
	public Optional<String> caveat() {
		return unreachable.isEmpty() ? Optional.empty()
				: Optional.of("Clients cannot reach " + listed(unreachable) + " during this failure, and the cluster does not react. The test only checks that no node is lost.");
	}

	/** Where the outcome is not the predicted one, as sentences without a period. Times are not compared. */
	public List<String> differences(Account account, List<Fault> faults) {
		boolean raced = faults.stream().anyMatch(f -> f.kind() == Fault.Kind.RACE);
		if (race || raced) {
			return race == raced ? List.of() : List.of(race ? "A fence race was predicted, but there was none" : "The fence race was not predicted");
		}
		List<String> found = new ArrayList<>();
		if (!Set.copyOf(poweredOff).equals(Set.copyOf(account.poweredOff()))) {
			found.add("Fencing was predicted to power off " + some(poweredOff, "no node") + "; it powered off " + some(account.poweredOff(), "none"));
		}
		fenced.keySet().stream().filter(n -> !account.fenced().contains(n)).sorted().forEach(n -> found.add(n + " was predicted to be fenced by " + fenced.get(n) + ", but was not fenced"));
		for (Account.Whereabouts service : account.services()) {
			List<String> expected = services.get(service.name());
			if (expected != null && !(expected.containsAll(service.after()) && expected.isEmpty() == service.after().isEmpty())) {
				found.add(service.name() + " was predicted to end up " + place(expected, " or ") + "; it ended up " + place(service.after(), " and "));
			}
		}
		return found;
	}

	private static String some(List<String> nodes, String none) {
		return nodes.isEmpty() ? none : listed(nodes);
	}

	private static String place(List<String> nodes, String joint) {
		return nodes.isEmpty() ? "stopped" : "on " + String.join(joint, nodes);
	}
}
