package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.PlacedResource;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After the failure of each node, every resource is where crm_simulate puts it. The variable PLACEMENT_SEEDS sets how
 * many random CIBs are tried.
 */
@StartsPrograms
class PlacementOracleTest {
	private static final int SEEDS = Sweep.size("PLACEMENT_SEEDS", 12, 40);

	@TempDir
	Path folder;

	static List<String> examples() throws IOException {
		return names("examples", ".*\\.cluster");
	}

	static List<String> someExamples() throws IOException {
		return Sweep.sample(examples(), 5);
	}

	static List<String> ordinary() throws IOException {
		return Sweep.sample(names("testdata/ordinary", "[^.]*"), 3);
	}

	static List<String> withNodeFiles() throws IOException {
		return Sweep.sample(names("testdata/ordinary", "[^.]*").stream()
				.filter(name -> Files.exists(Designs.root().resolve(name).resolve("nodes"))).toList(), 1);
	}

	static List<String> mechanisms() throws IOException {
		return names("testdata/placement", ".*\\.cluster");
	}

	static LongStream seeds() {
		return LongStream.range(0, SEEDS);
	}

	static LongStream fewSeeds() {
		return LongStream.range(100, 100 + Sweep.size(3, 12));
	}

	@ParameterizedTest
	@MethodSource({ "someExamples", "mechanisms" })
	void anExample(String name) throws IOException {
		EffectiveCluster cluster = Designs.effective(RealScheduler.onItsStack(Designs.read(name)
				.replace("stack rhcs3", "stack el9")));
		compare(cluster, Cibs.text(CibTree.of(cluster)));
	}

	@ParameterizedTest
	@MethodSource("ordinary")
	void anOrdinaryClusterFromItsCib(String name) throws IOException {
		Path cib = Designs.root().resolve(name).resolve("cib.xml");
		compare(imported(cib), Files.readString(cib));
	}

	@ParameterizedTest
	@MethodSource("withNodeFiles")
	void anOrdinaryClusterFromAllItsFiles(String name) throws IOException {
		Path cib = Designs.root().resolve(name).resolve("cib.xml");
		compare(imported(cib, cib.resolveSibling("nodes")), Files.readString(cib));
	}

	@ParameterizedTest
	@MethodSource("fewSeeds")
	void anImportedRandomCib(long seed) throws IOException {
		String cib = RandomCib.of(seed);
		compare(imported(Files.writeString(folder.resolve("source.xml"), cib)), cib);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theSchedulerAlone(long seed) throws IOException {
		compareScheduler(folder, RandomCib.of(seed));
	}

	static void compareScheduler(Path folder, String cib) throws IOException {
		CrmSimulate oracle = new CrmSimulate(folder, cib);
		Scheduler scheduler = new Scheduler(Cibs.graph(cib), RealScheduler.versions());
		Layout before = scheduler.first(new Situation(Set.copyOf(scheduler.nodes()), Map.of(), Map.of(), Set.of()));
		assertEquals(oracle.started(), places(before), "at the start");
		for (String node : scheduler.nodes()) {
			Set<String> others = new HashSet<>(scheduler.nodes());
			others.remove(node);
			Layout after = scheduler.next(before, new Situation(others, Map.of(), Map.of(), Set.of()));
			oracle.without(node, true).ifPresent(expected -> assertEquals(expected, places(after),
					"without " + node + ", from " + oracle.started()));
		}
	}

	private void compare(EffectiveCluster cluster, String cib) throws IOException {
		assertEquals(List.of(), new RealScheduler(folder, cib).compareLostNodes(cluster));
	}

	private static EffectiveCluster imported(Path... files) throws IOException {
		List<FoundFile> found = new ArrayList<>();
		for (Path file : files) {
			found.addAll(ImportSources.read(file.toString()));
		}
		return Designs.effective(RealScheduler.onItsStack(new DesignImport(Designs.LANGUAGE)
				.read(found, List.of("/source")).text()));
	}

	private static SortedSet<String> places(Layout layout) {
		SortedSet<String> places = new TreeSet<>();
		layout.running().forEach((id, nodes) -> nodes.forEach(node -> places.add(id + "@" + node
				+ (layout.promoted().getOrDefault(id, List.of()).contains(node) ? "*" : ""))));
		return places;
	}

	static SortedSet<String> places(Prediction prediction, Function<PlacedResource, List<EffectiveNode>> on,
			Function<PlacedResource, List<EffectiveNode>> promoted) {
		SortedSet<String> places = new TreeSet<>();
		prediction.resources().forEach(resource -> {
			List<EffectiveNode> left = new ArrayList<>(promoted.apply(resource));
			on.apply(resource).forEach(
					node -> places.add(resource.id() + "@" + node.uname().value() + (left.remove(node) ? "*" : "")));
		});
		return places;
	}

	private static List<String> names(String parent, String pattern) throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve(parent))) {
			return files.map(file -> file.getFileName().toString()).filter(name -> name.matches(pattern)).sorted()
					.map(name -> parent + "/" + name).toList();
		}
	}
}
