package org.clusterwright.tests.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.plan.ProcedureDocument;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.changes.RandomSite.Trait;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After each step of a change, and of its way back from each step, the cluster works, also if a node reboots then.
 * STEPS_SEED chooses other changes.
 */
@StartsPrograms
class EveryStepLawTest {
	private static final int FIRST_SEED = Integer.parseInt(System.getenv().getOrDefault("STEPS_SEED", "0"));
	private static final int CHANGES = 320;
	private static final int MOST_ATTEMPTS = 50;

	/** One to three edits that are not refused. */
	private record Change(Design before, Design after, ChangePlan plan, String title) {
	}

	private record Section(String title, List<Block.Commands> commands) {
	}

	@TempDir
	Path directory;

	private static List<Integer> allSeeds() {
		return IntStream.range(FIRST_SEED, FIRST_SEED + CHANGES).boxed().toList();
	}

	static List<Integer> seeds() {
		return Sweep.sample(allSeeds(), 1, EveryStepLawTest::firstTrait);
	}

	static List<Integer> seedsForRealFirewalls() {
		List<Integer> seeds = allSeeds().stream().filter(seed -> firstTrait(seed).name().endsWith("_SUBNET")).toList();
		return Sweep.sample(seeds.subList(0, 20), 1);
	}

	private static Trait firstTrait(int seed) {
		return Trait.values()[seed % Trait.values().length];
	}

	static ChangePlan plan(Design before, Design after, boolean isWayBack) throws IOException {
		return ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before), OfflineState.of(before, after),
				SecretSource.NONE, true, isWayBack), Optional.empty()).plan();
	}

	private static Change change(int seed) throws IOException {
		// Neighboring seeds of Random begin with nearly the same numbers.
		Random random = new Random(new Random(seed).nextLong());
		List<String> refusals = new ArrayList<>();
		for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
			RandomSite site = new RandomSite(random);
			String old = site.text();
			List<Trait> edited = new ArrayList<>(List.of(firstTrait(seed)));
			for (int more = random.nextInt(3); more > 0; more--) {
				edited.add(Trait.values()[random.nextInt(Trait.values().length)]);
			}
			edited.forEach(trait -> site.edit(trait, random));
			ParsedDesign first = Designs.LANGUAGE.validate(old);
			ParsedDesign second = Designs.LANGUAGE.validate(site.text());
			if (first.hasErrors() || second.hasErrors() || old.equals(site.text())) {
				first.findings().stream().filter(one -> one.isError()).forEach(one -> refusals.add(one.message()));
				continue;
			}
			Design before = Design.of(first).orElseThrow();
			Design after = Design.of(second).orElseThrow();
			ChangePlan plan = plan(before, after, false);
			if (plan.obstacles().isEmpty()) {
				return new Change(before, after, plan, edited + "\n" + old + site.text());
			}
			// Refusing would satisfy the law. Only a node that comes or goes beside other edits is a reason to.
			assertTrue(edited.contains(Trait.NODES), () -> plan.obstacles() + old + site.text());
			refusals.addAll(plan.obstacles());
		}
		return fail("no site takes " + firstTrait(seed) + ": " + refusals);
	}

	private static List<Block> procedure(Change change, Optional<ChangePlan> back) {
		Design design = change.after();
		Shipment nothing = Shipment.empty(design.cluster(), new PackingList(List.of()));
		return new ProcedureDocument(change.before(), design,
				new PackingText(design.cluster(), nothing, BundleFormat.TAR_GZ)).of(change.plan(), back)
				.blocks();
	}

	/** The sections of one chapter. */
	private static List<Section> sections(List<Block> procedure, String chapter) {
		List<Section> sections = new ArrayList<>();
		boolean isInside = false;
		for (Block block : procedure) {
			if (block instanceof Block.Heading heading) {
				isInside = heading.level() == 1 ? heading.title().equals(chapter) : isInside;
				if (isInside && heading.level() > 1) {
					sections.add(new Section(heading.title(), new ArrayList<>()));
				}
			} else if (isInside && !sections.isEmpty() && block instanceof Block.Commands commands) {
				sections.getLast().commands().add(commands);
			}
		}
		return sections;
	}

	/** The first state, and that after each section. */
	private static List<FollowedCluster> states(FollowedCluster first, List<Section> sections, Design bundle) {
		List<FollowedCluster> states = new ArrayList<>(List.of(first));
		for (Section section : sections) {
			states.add(states.getLast().copy());
			states.getLast().follow(section.commands(), bundle);
		}
		return states;
	}

	private static List<FollowedCluster> assertAllWork(FollowedCluster first, List<Section> sections, Design goal,
			String title) {
		List<FollowedCluster> states = states(first, sections, goal);
		List<String> steps = sections.stream().map(Section::title).toList();
		for (int done = 0; done < states.size(); done++) {
			assertEquals(List.of(), StateJudge.faults(states.get(done)),
					"after " + done + " of " + steps + " in " + title);
		}
		FollowedCluster built = new FollowedCluster(goal);
		assertEquals(built.members().keySet(), states.getLast().members().keySet(), steps + title);
		built.nodes.forEach((name, node) -> {
			FollowedCluster.Node last = states.getLast().nodes.get(name);
			assertEquals(node.firewall, last.firewall, steps + title);
			assertEquals(node.disk.get(FollowedCluster.HOSTS), last.disk.get(FollowedCluster.HOSTS), steps + title);
		});
		assertFalse(states.getLast().stopsAllResources, steps + " leaves the services stopped in " + title);
		return states;
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void everyStateWorks(int seed) throws IOException {
		Change change = change(seed);
		ChangePlan back = plan(change.after(), change.before(), true);
		List<Block> procedure = procedure(change, Optional.of(back));
		List<FollowedCluster> states = assertAllWork(new FollowedCluster(change.before()),
				sections(procedure, "The steps"), change.after(), change.title());
		if (!back.obstacles().isEmpty()) {
			assertNotEquals(change.before().nodeNames(), change.after().nodeNames(), back.obstacles()::toString);
			return;
		}
		for (int done = 1; done < states.size(); done++) {
			assertAllWork(states.get(done), sections(procedure, "Going back"), change.before(),
					"the way back from step " + done + " of " + change.title());
		}
	}

	@ParameterizedTest
	@MethodSource("seedsForRealFirewalls")
	void theRealFirewallsAgree(int seed) throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles");
		Tool.file(unpacked.resolve("usr/sbin/nft"));
		Tool.file(unpacked.resolve("usr/sbin/firewalld"));
		assumeTrue(Tool.run(directory, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		Change change = change(seed);
		List<FollowedCluster> states = states(new FollowedCluster(change.before()),
				sections(procedure(change, Optional.empty()), "The steps"), change.after());
		List<String> command = new ArrayList<>(List.of("unshare", "--net", "/usr/bin/python3", "-B",
				Tool.ownOracle("try_connections.py").toString(), unpacked.toString()));
		for (int done = 1; done < states.size(); done++) {
			write(states.get(done), directory.resolve("step" + done));
			command.add("step" + done);
		}
		String output = Tool.run(directory, command.toArray(String[]::new)).assertOk().output();
		// Before the third node joins and after it has left, it has no files, and so no firewall.
		assertEquals(List.of(), output.lines().filter(line -> line.contains("FAILS") && !line.endsWith("port of n3"))
				.toList(), change.title());
		assertTrue(output.contains("passes corosync") && output.contains("passes DRBD"), output);
	}

	/** The nodes' disks, from which they would boot. While the services are stopped, no guest migrates. */
	private static void write(FollowedCluster state, Path folder) throws IOException {
		for (String name : state.members().keySet()) {
			Map<String, String> files = new TreeMap<>(state.nodes.get(name).disk);
			files.put(FollowedCluster.CIB,
					state.stopsAllResources ? "<cib/>" : state.cib.text("n1", FollowedCluster.CIB));
			for (String path : files.keySet().stream().filter(one -> one.matches("/etc/.*")).toList()) {
				Path file = folder.resolve(name + path);
				Files.createDirectories(file.getParent());
				Files.writeString(file, files.get(path));
			}
		}
	}
}
