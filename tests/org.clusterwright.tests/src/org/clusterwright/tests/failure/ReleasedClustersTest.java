package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.failure.RandomSite.Service;
import org.clusterwright.tests.failure.ReleaseComparison.Harm;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's output stops nothing in a cluster that a release has configured, and takes no port from a node or a listed
 * client, whether or not the design gets an error today. testdata/released/README.md has the options.
 */
@StartsPrograms
class ReleasedClustersTest {

	private static final List<String> RELEASES = List
			.of(System.getenv().getOrDefault("RELEASES", "1.3,1.4,1.5,1.6").split(","));
	private static final String SAMPLE = "2,78,136";
	private static final Map<String, Set<Long>> CORRECTED = new TreeMap<>();

	private static Path recordings = Designs.root().resolve("testdata/released/clusters.zip");

	@TempDir
	Path folder;

	static LongStream seeds() {
		return Stream.of(System.getenv().getOrDefault("SITES", SAMPLE).split(",")).map(range -> range.split("-"))
				.flatMapToLong(ends -> LongStream.rangeClosed(Long.parseLong(ends[0]),
						Long.parseLong(ends[ends.length - 1])));
	}

	@BeforeAll
	static void askTheReleases(@TempDir Path work) throws IOException {
		if (System.getenv("SITES") != null) {
			recordings = Designs.root().resolve(".build/clusters-" + RealScheduler.versions().pacemaker() + ".zip");
		}
		if (System.getenv("RECORD") != null) {
			Map<Long, String> designs = new TreeMap<>();
			seeds().forEach(seed -> designs.put(seed, RealScheduler.onItsStack(new RandomSite(seed).text())));
			for (String release : System.getenv("RECORD").split(",")) {
				String[] parts = release.split(":", 2);
				ReleasedOutput.record(recordings, parts[0], Path.of(parts[1]).getParent(), designs, work);
			}
		}
	}

	@AfterAll
	static void listTheCorrections() {
		CORRECTED.forEach((correction, seeds) -> System.out.println(correction + ": " + seeds));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void nothingGetsWorse(long seed) throws IOException {
		RandomSite site = new RandomSite(seed);
		ReleasedOutput today = ReleasedOutput.today(folder, RealScheduler.onItsStack(site.text()));
		List<String> faults = new ArrayList<>();
		ReleaseComparison comparison = new ReleaseComparison(site, today, folder);
		for (String release : RELEASES) {
			ReleasedOutput old = ReleasedOutput.recorded(recordings, release, seed);
			assertEquals(today.design(), RealScheduler.onItsStack(old.design()), "record the designs again");
			for (Harm harm : comparison.harmsSince(old)) {
				Optional<Correction> correction = Correction.of(harm, site, release);
				if (correction.isPresent()) {
					CORRECTED.computeIfAbsent(release + " " + correction.get(), _ -> new TreeSet<>()).add(seed);
				} else {
					faults.add("since " + release + ": " + harm);
				}
			}
		}
		SettledCluster healthy = SettledCluster.start(folder, today.cib());
		for (Service follower : site.services) {
			boolean hasCommonNode = site.nodes.stream().anyMatch(
					node -> site.family(follower).stream().allMatch(service -> service.nodes().contains(node)));
			if (follower.hasIndependentLeaders() && hasCommonNode && !healthy.running().containsKey(follower.name())) {
				faults.add(follower.name() + " does not start: " + healthy.running());
			}
			if (!follower.leaders().isEmpty() && healthy.running().containsKey(follower.name())) {
				faults.addAll(harmToLeaders(healthy, follower));
			}
		}
		assertTrue(faults.isEmpty(), () -> "\n" + String.join("\n", faults) + "\n" + site.text());
	}

	/** Whatever the releases did, a follower's copies never touch a leader, and the follower never keeps it down. */
	private static List<String> harmToLeaders(SettledCluster healthy, Service follower) throws IOException {
		String active = healthy.running().get(follower.name());
		String peer = active.equals("node1") ? "node2" : "node1";
		Map<String, SettledCluster> untouched = new TreeMap<>();
		Map<String, SettledCluster> running = new TreeMap<>();
		if (!follower.copies().isEmpty()) {
			String copy = follower.copies().getLast();
			untouched.put("its copy is gone", healthy.withScore(copy, active, ""));
			untouched.put("its DRBD has failed", healthy.withBan("drbd-" + copy + "-clone", active));
			running.put("its other copy is stale", healthy.withScore(copy, peer, "").without(active));
		}
		List<String> faults = new ArrayList<>();
		for (Service leader : follower.leaders()) {
			String subject = follower.name() + " harms " + leader.name() + " when ";
			untouched.forEach((state, cluster) -> {
				if (cluster.interrupted().contains(leader.name())) {
					faults.add(subject + state);
				}
			});
			for (Map.Entry<String, SettledCluster> state : running.entrySet()) {
				if (!state.getValue().running().containsKey(leader.name())
						&& healthy.without(active).running().containsKey(leader.name())) {
					faults.add(subject + state.getKey());
				}
			}
			if (!healthy.withBan(follower.name(), peer).withBan(leader.name(), active).running()
					.containsKey(leader.name())
					&& healthy.withBan(leader.name(), active).running().containsKey(leader.name())) {
				faults.add(subject + "they are banned from different nodes");
			}
		}
		return faults;
	}

	@Test
	void eachCorrectionHasAnUpgradeNote() {
		String changelog = Designs.read("CHANGELOG.md").replaceAll("\\s+", " ");
		for (Correction correction : Correction.values()) {
			assertTrue(changelog.contains(correction.note), correction.name());
		}
	}
}
