package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * For seeded changes of one to three edits, crm_simulate interrupts nothing that the written procedure does not name,
 * and the bundle's load step makes the same merge as the plan.
 */
@StartsPrograms
class WrittenChangeLawTest {
	private static final String DESIGN = Designs.read("testdata/written-changes/base.cluster");
	private static final List<Edit> EDITS = Designs.read("testdata/written-changes/edits.txt").lines()
			.filter(line -> !line.startsWith("#")).map(line -> line.split("\\s*\\|\\s*"))
			.map(parts -> new Edit(parts[0], parts[1], parts[2])).toList();

	/** @param promise how the summary ends if this is the only edit */
	private record Edit(String passage, String replacement, String promise) {
	}

	@TempDir
	Path directory;

	@Test
	void eachEditAloneIsPromisedAsListed() {
		Design earlier = SimulatedCluster.design(DESIGN);
		assertAll(EDITS.stream().map(edit -> () -> assertEquals("This change to shop " + edit.promise() + ".",
				Answers.offline(earlier, SimulatedCluster.design(edited(DESIGN, edit.passage(), edit.replacement())))
						.summary(), edit.replacement())));
	}

	@Test
	void theProcedureAgreesWithPacemakerAndThePlan() {
		List<Integer> seeds = Sweep.sample(IntStream.range(0, 300).boxed().toList(), 6);
		// Whatever the sample is, it has a hold that the design drops, and a stop that moves what has no stickiness.
		String disabled = edited(DESIGN, "service mail {", "service mail { autostart no");
		String loose = edited(DESIGN, "stickiness=100", "stickiness=0");
		String stopped = edited(loose, "group store {", "group store { meta target-role=Stopped");
		assertAll(Stream.concat(Stream.of(() -> check(disabled, DESIGN, new Random(0), "autostart"),
				() -> check(loose, stopped, new Random(0), "no stickiness")),
				seeds.stream().map(this::change)));
	}

	private Executable change(int seed) {
		Random random = new Random(seed * 7919L);
		List<Edit> edits = new ArrayList<>(EDITS);
		Collections.shuffle(edits, random);
		String before = random.nextInt(4) == 0 ? edited(DESIGN, "stickiness=100", "stickiness=0") : DESIGN;
		String after = before;
		List<String> made = new ArrayList<>();
		for (Edit edit : edits.subList(0, 1 + seed % 3)) {
			if (before.contains(edit.passage()) && after.contains(edit.passage())) {
				boolean isUndone = random.nextInt(3) == 0;
				before = isUndone ? edited(before, edit.passage(), edit.replacement()) : before;
				after = isUndone ? after : edited(after, edit.passage(), edit.replacement());
				made.add((isUndone ? "from " : "to ") + edit.replacement());
			}
		}
		List<String> texts = List.of(before, after);
		return () -> check(texts.getFirst(), texts.getLast(), random, "seed " + seed + ", " + made);
	}

	private void check(String before, String after, Random random, String name) throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(before, directory);
		Draft.Inputs inputs = cluster.survey(after);
		LiveCib cib = new LiveCib(new Draft(inputs));
		ChangePlan written = Answers.offline(SimulatedCluster.design(before), inputs.design());
		assertAll(() -> {
			if (!written.summary().contains("may restart")) {
				List<String> interrupted = ResourceChange.interruptedServices(new Simulation(cluster.shells(), "one",
						cib::serviceName).of(cib.merge(cib.live(), cib.design()).result()).changes());
				assertTrue(written.services().containsAll(interrupted),
						"PROMISE " + name + ": " + written.summary() + " Pacemaker interrupts " + interrupted);
			}
		}, () -> compareMerges(inputs, random, name));
	}

	private void compareMerges(Draft.Inputs inputs, Random random, String name) throws IOException {
		boolean isWayBack = random.nextBoolean();
		LiveCib cib = new LiveCib(new Draft(new Draft.Inputs(inputs.design(), inputs.previous(), inputs.state(),
				inputs.secrets(), false, isWayBack)));
		CibElement live = cib.live().copy();
		operate(live.configuration(), random);
		CibElement inAwk = CibElement.parse(AwkMerge.run(directory, "merged", inputs.design(), live.xml(),
				inputs.previous(), Map.of("keep", "1", "undo", isWayBack ? "1" : ""))).orElseThrow();
		assertEquals("", CibDifference.text(CibDifference.between(cib.merge(live, cib.design()).result(), inAwk,
				cib.secrets())), "MERGE " + name);
	}

	/** Operators have set and ended holds, and changed attributes that the design has too. */
	private static void operate(CibElement configuration, Random random) {
		for (CibElement element : configuration.all()) {
			if (element.get("name").matches("target-role|rack") && random.nextInt(4) == 0) {
				element.remove();
			} else if (element.isResource() && random.nextInt(8) == 0) {
				element.setPair("meta_attributes", "target-role", random.nextBoolean() ? "Stopped" : "Started");
			} else if (element.tag().equals("node") && random.nextInt(3) == 0) {
				element.setPair("instance_attributes", random.nextBoolean() ? "rack" : "standby", "on");
			} else if (element.tag().equals("op") && random.nextInt(20) == 0) {
				element.set("enabled", "false");
			}
		}
	}
}
