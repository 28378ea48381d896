package org.clusterwright.tests.failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.PlacedResource;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;

/** Imports CIBs and compares what-if with crm_simulate. See releng/bed compare-what-if. */
public final class SchedulerComparison {
	private static final String START = "#start";
	private static final int FAILURES = 2;

	/** From best to worst. An input counts with its worst failure. */
	private enum Grade {
		NOT_COMPARABLE, AGREES, UNKNOWN, WRONG
	}

	private record Result(Grade grade, String detail) {
	}

	private SchedulerComparison() {
	}

	/** Takes the folder of the cache, and then the CIBs. */
	public static void main(String[] arguments) throws IOException {
		Path cache = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
		Map<Grade, Integer> counts = new TreeMap<>();
		for (String name : List.of(arguments).subList(1, arguments.length)) {
			Path file = Path.of(name);
			Result result;
			try {
				result = compare(file, cache);
			} catch (RuntimeException | AssertionError e) {
				result = new Result(Grade.WRONG, e + " " + Stream.of(e.getStackTrace()).limit(3).toList());
			}
			counts.merge(result.grade(), 1, Integer::sum);
			System.out.println(result.grade() + " " + file.getFileName() + " " + result.detail());
		}
		System.out.println(counts);
		System.exit(counts.containsKey(Grade.WRONG) ? 1 : 0);
	}

	private static Result compare(Path file, Path cache) throws IOException {
		Path saved = cache.resolve(file.getFileName() + ".answers");
		if (!Files.exists(saved)) {
			Files.write(saved, ask(file, cache));
		}
		Map<String, Set<String>> answers = new TreeMap<>();
		Files.readAllLines(saved).stream().map(line -> List.of(line.split(" ")))
				.forEach(words -> answers.put(words.getFirst(), new TreeSet<>(words.subList(1, words.size()))));
		Set<String> started = answers.remove(START);
		if (answers.isEmpty()) {
			return new Result(Grade.NOT_COMPARABLE, "crm_simulate has no answer");
		}
		Path design = cache.resolve(file.getFileName() + ".cluster");
		if (!Files.exists(design)) {
			// Import leaves out holds and node attributes if a CIB has run, and the scheduler reckons with them.
			Path authored = Files.writeString(cache.resolve(file.getFileName() + ".own.xml"), Files.readString(file)
					.replaceAll("id=\"(cli-|drbd-fence-by)", "id=\"own-$1").replaceAll(
							"name=\"(dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh)",
							"name=\"was-$1"));
			Files.writeString(design, new DesignImport(Designs.LANGUAGE)
					.read(ImportSources.read(authored.toString()), List.of("/source")).text());
		}
		EffectiveCluster cluster = Stacks.effective(Designs.LANGUAGE.parse(Files.readString(design)).root().get());
		return answers.keySet().stream().map(node -> compare(cluster, node, started, answers.get(node)))
				.max(Comparator.comparing(Result::grade)).orElseThrow();
	}

	private static Result compare(EffectiveCluster cluster, String uname, Set<String> started, Set<String> ended) {
		EffectiveNode node = cluster.nodes().stream().filter(each -> each.uname().value().equals(uname)).findFirst()
				.orElseThrow(() -> new NoSuchElementException("the design has no node " + uname));
		Prediction prediction = WhatIf.of(cluster).failure(RackTest.parts(cluster, node.name().value()));
		if (!prediction.unknowns().isEmpty()) {
			return new Result(Grade.UNKNOWN, prediction.unknowns().getFirst());
		}
		Set<String> from = PlacementOracleTest.places(prediction, PlacedResource::from, PlacedResource::promotedFrom);
		Set<String> on = PlacementOracleTest.places(prediction, PlacedResource::on, PlacedResource::promotedOn);
		if (started.isEmpty() && !from.isEmpty() && prediction.verdict() == Verdict.BLOCKED) {
			return new Result(Grade.NOT_COMPARABLE, "nothing starts in crm_simulate. " + prediction.summary());
		}
		if (!from.equals(started)) {
			return wrong("at the start", from, started);
		}
		if (on.equals(ended)) {
			return fits(prediction, cluster) ? new Result(Grade.AGREES, "") : new Result(Grade.WRONG,
					"the places agree, but not the outcome " + prediction.verdict() + ": " + prediction.summary());
		}
		// In crm_simulate, any device fences any node.
		return prediction.fences().stream().anyMatch(fence -> fence.result() != Fence.Result.FENCED)
				? new Result(Grade.NOT_COMPARABLE, prediction.summary()) : wrong("without " + uname, on, ended);
	}

	/** A resource that is lost is no mere failover, and an outage has a resource that stops. */
	private static boolean fits(Prediction prediction, EffectiveCluster cluster) {
		ResourceGraph graph = Stacks.resources(cluster).orElseThrow();
		boolean lost = prediction.resources().stream().anyMatch(each -> !each.from().isEmpty() && each.on().isEmpty()
				&& graph.resource(each.id()).filter(resource -> !resource.isFenceDevice()).isPresent());
		boolean less = prediction.resources().stream().anyMatch(each -> each.on().size() + 1 < each.from().size()
				|| each.promotedOn().isEmpty() && !each.promotedFrom().isEmpty());
		return lost ? prediction.verdict().isWorseThan(Verdict.RACE)
				: less || prediction.quorate().isEmpty() || prediction.verdict() != Verdict.OUTAGE;
	}

	private static Result wrong(String when, Set<String> ours, Set<String> theirs) {
		return new Result(Grade.WRONG, when + ": " + ours.stream().filter(place -> !theirs.contains(place)).toList()
				+ " instead of " + theirs.stream().filter(place -> !ours.contains(place)).toList());
	}

	/** One line for the start and one for each failed node, with the places. */
	private static List<String> ask(Path file, Path folder) throws IOException {
		// Pacemaker 2.1.5 knows neither the newer schemas nor the new names of the properties.
		String cib = Files.readString(file).replaceFirst("validate-with=\"[^\"]*\"", "validate-with=\"none\"")
				.replaceFirst(" crm_feature_set=\"[^\"]*\"", "").replace("name=\"fencing-", "name=\"stonith-");
		List<String> lines = new ArrayList<>();
		try {
			List<String> nodes = new ArrayList<>(CrmSimulate.members(Cibs.graph(cib)));
			Collections.shuffle(nodes, new Random(file.getFileName().toString().hashCode()));
			CrmSimulate oracle = new CrmSimulate(folder, cib);
			lines.add(START + " " + String.join(" ", oracle.started()));
			nodes.stream().limit(FAILURES).forEach(node -> oracle.without(node, nodes.size() > 1)
					.ifPresent(places -> lines.add(node + " " + String.join(" ", places))));
		} catch (AssertionError | NoSuchElementException e) {
			System.err.println(file + ": " + e.getMessage());
		}
		return lines;
	}
}
