package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.network.AddressEdit.Kind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each connection that the generated files configure passes the generated firewall. try_connections.py reads both from
 * the files, and sends real packets between network namespaces.
 */
@StartsPrograms
class ConnectionLawTest {
	private static final int EDITS = 100;
	private static final int MOST_ATTEMPTS = 200;
	private static final Set<String> TRIED = new TreeSet<>();

	@TempDir
	Path directory;

	private static List<String> allExamples() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			return files.map(file -> "examples/" + file.getFileName()).filter(name -> name.endsWith(".cluster"))
					.sorted().toList();
		}
	}

	static List<String> examples() throws IOException {
		return Sweep.sample(allExamples(), 1);
	}

	/** The sample has edits of DRBD and of corosync. */
	static List<Integer> seeds() {
		List<Integer> seeds = IntStream.range(0, EDITS).boxed().filter(seed -> Sweep.isWhole()
				|| firstKind(seed) == Kind.DRBD_HOSTS || firstKind(seed) == Kind.COROSYNC_LINK).toList();
		return Sweep.sample(seeds, 2, ConnectionLawTest::firstKind);
	}

	private static Kind firstKind(int seed) {
		return Kind.values()[seed % Kind.values().length];
	}

	@ParameterizedTest
	@MethodSource("examples")
	void inAnExample(String example) throws IOException {
		assertAllPass(Designs.read(example));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void afterAnEdit(int seed) throws IOException {
		// Neighboring seeds of Random begin with nearly the same numbers.
		Random random = new Random(new Random(seed).nextLong());
		List<String> examples = allExamples();
		for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
			String example = Designs.read(examples.get(random.nextInt(examples.size())));
			// dlm and migration are in few examples.
			if (seed % 2 == 0 && !example.contains("\n    vm ")) {
				continue;
			}
			String stack = random.nextBoolean() ? "stack el9" : "stack debian12";
			String before = AddressEdit.withSpareNetwork(example.replaceFirst("stack (el9|debian12)", stack));
			for (int more = random.nextInt(3); more > 0; more--) {
				before = edited(before, Kind.values()[random.nextInt(Kind.values().length)], random);
			}
			String design = edited(before, firstKind(seed), random);
			if (!design.equals(before)) {
				assertAllPass(design);
				return;
			}
		}
		fail("no example takes " + firstKind(seed));
	}

	/** An edit that gives an error is left out, since such a design has no files. */
	private static String edited(String design, Kind kind, Random random) {
		String edited = new AddressEdit(design, random).apply(kind);
		return edited.equals(design) || Designs.LANGUAGE.validate(edited).findings().stream().anyMatch(Finding::isError)
				? design : edited;
	}

	private void assertAllPass(String design) throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles");
		Tool.file(unpacked.resolve("usr/sbin/nft"));
		Tool.file(unpacked.resolve("usr/sbin/firewalld"));
		assumeTrue(Tool.run(directory, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		for (NodeTree tree : ((Plan) new Planner().plan(Designs.effective(design), List.of())).trees()) {
			for (NativeFile file : tree.files()) {
				Path path = directory.resolve("case/" + tree.name() + file.path());
				Files.createDirectories(path.getParent());
				Files.writeString(path, file.content().text());
			}
		}
		Tool.Result result = Tool.run(directory, "unshare", "--net", "/usr/bin/python3", "-B",
				Tool.ownOracle("try_connections.py").toString(), unpacked.toString(), "case");
		assertEquals(0, result.exit(), () -> result.output() + design);
		assertEquals(List.of(), result.output().lines().filter(line -> line.contains("FAILS")).toList(), design);
		assertTrue(result.output().contains("passes corosync"), result.output());
		assertEquals(design.contains("\n    drbd {"), result.output().contains("passes DRBD"), result.output());
		result.output().lines().filter(line -> line.startsWith("case passes ")).map(line -> line.split(" "))
				.forEach(words -> TRIED.add(words[2] + " " + words[3] + (words[7].contains(":") ? "6" : "")));
	}

	/** A reader that finds nothing would pass. */
	@AfterAll
	static void theWholeSweepHasTriedEachKindOfConnection() {
		if (Sweep.isWhole()) {
			assertTrue(TRIED.containsAll(List.of("corosync udp", "corosync udp6", "qdevice tcp", "DRBD tcp",
					"DRBD tcp6", "dlm tcp", "dlm sctp", "migration tcp")), TRIED::toString);
		}
	}
}
