package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.DESIGN;
import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.RecordedCluster.REBOOTING;
import static org.clusterwright.tests.apply.RecordedCluster.RESTARTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import com.google.gson.JsonElement;

/** Losing any one section of a real answer never adds a step that can run, and never makes a problem look fine. */
@StartsPrograms
class DamagedSurveyTest {
	private static final long SEED = Long.getLong("seed", 20261228);
	private static final String STATUS = "status of ";
	/** Their readers can tell that the end is missing, even if the command has claimed success. */
	private static final Pattern WITH_AN_END = Pattern.compile("cib|stored-cib|monitor|storage|repositories|asked");

	private enum Damage {
		DROPPED, CUT_OFF, FAILED, CUT_OFF_UNNOTICED
	}

	private record Loss(String node, String heading, Damage damage) {
		/** Each reader has its own way to notice a missing end. The other kinds of damage are noticed in one place. */
		String detector() {
			return damage == Damage.CUT_OFF_UNNOTICED ? "reader of " + heading : STATUS + heading;
		}
	}

	@TempDir
	Path directory;

	private static Arguments scenario(String name, String state, Design design, Consumer<RecordedCluster> fault,
			String summary) {
		return Arguments.of(name, state, design, fault, summary);
	}

	static Stream<Arguments> scenarios() {
		Consumer<RecordedCluster> none = _ -> { };
		return Stream.of(scenario("blank machines", "blank", DESIGN, none, "formats new storage"),
				scenario("unchanged", "built", DESIGN, none, "is as designed"),
				scenario("a parameter", "built", RESTARTING, none, "interrupts files"),
				scenario("reboots", "built", REBOOTING, none, "one node at a time"),
				scenario("stopped", "built", DESIGN, RecordedCluster::stopEverywhere, "does not run as it should"),
				scenario("in standby", "standby", DESIGN, none, "not everything"),
				scenario("resumed with one good copy", "built", REBOOTING, cluster -> {
					cluster.edit("node2", "storage", " disk:UpToDate", " disk:Inconsistent");
					cluster.answer("node1", "marks", Marks.STANDBY + "\n");
				}, "cannot be made now"), scenario("edited by hand", "built", DESIGN, cluster -> {
					cluster.edit("node1", "file /etc/hosts", "192.168.10.50", "192.168.10.51");
					cluster.edit("node2", "firewall", "policy drop", "policy accept");
				}, "may have effects on services and connections that are not checked"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("scenarios")
	void aDamagedSectionAddsNoStepAndHidesNoProblem(String name, String state, Design design,
			Consumer<RecordedCluster> fault, String summary) throws IOException {
		RecordedCluster cluster = new RecordedCluster(state, directory);
		fault.accept(cluster);
		ChangePlan whole = cluster.planOrRefusal(design, SecretSource.NONE).plan();
		assertTrue(whole.summary().contains(summary), () -> PlanJson.of(whole).toString());
		Random random = new Random(SEED + name.hashCode());
		List<Loss> losses = new ArrayList<>();
		for (String heading : cluster.sections("node1").keySet().stream().filter(key -> !key.startsWith(STATUS))
				.toList()) {
			// The kinds of damage alternate between the nodes, so that each section of each node gets one.
			int first = random.nextInt(NODES.size());
			for (Damage damage : Damage.values()) {
				if (damage != Damage.CUT_OFF_UNNOTICED || WITH_AN_END.matcher(heading).matches()) {
					losses.add(new Loss(NODES.get((first + damage.ordinal()) % NODES.size()), heading, damage));
				}
			}
		}
		// Any loss that goes unnoticed shows in an unchanged cluster, so there the sample has every section.
		for (Loss loss : name.equals("unchanged") ? Sweep.sample(losses, 1, Loss::detector)
				: Sweep.sample(losses, 2, Loss::damage)) {
			Map<String, String> sections = cluster.sections(loss.node());
			Map<String, String> intact = new LinkedHashMap<>(sections);
			if (damage(sections, loss.heading(), loss.damage(), random)) {
				check(whole, cluster.planOrRefusal(design, SecretSource.NONE).plan(), loss + ", seed " + SEED);
			}
			sections.clear();
			sections.putAll(intact);
		}
	}

	@Test
	void driftNamesWhatItCouldNotCompareAndInventsNothing() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		Drift whole = cluster.changes.drift(DESIGN);
		assertEquals(List.of(), whole.items());
		for (String heading : cluster.sections("node2").get("asked").lines().filter(l -> !l.equals(".")).toList()) {
			cluster.become("built");
			cluster.sections("node2").put(STATUS + heading, "1\nInput/output error\n");
			Drift drift = cluster.changes.drift(DESIGN);
			assertEquals(List.of(), drift.items(), heading);
			assertTrue(drift.unchecked().toString().contains("Input/output error"), heading);
		}
	}

	/** False if the section cannot be damaged in that way. */
	private static boolean damage(Map<String, String> sections, String heading, Damage damage, Random random) {
		String text = sections.get(heading).stripTrailing();
		sections.put(heading, text.substring(0, random.nextInt(Math.max(1, text.length()))));
		return switch (damage) {
			case DROPPED -> sections.keySet().removeAll(Set.of(heading, STATUS + heading));
			case CUT_OFF -> sections.remove(STATUS + heading) != null;
			case FAILED -> sections.replace(STATUS + heading, 1 + random.nextInt(143) + "\n") != null;
			case CUT_OFF_UNNOTICED -> !text.isEmpty();
		};
	}

	private static void check(ChangePlan whole, ChangePlan damaged, String what) {
		if (damaged.obstacles().isEmpty()) {
			assertEquals(List.of(), whole.obstacles(), what);
			assertTrue(outline(whole).containsAll(outline(damaged)), what);
			assertTrue(damaged.warnings().containsAll(whole.warnings()), what);
			assertTrue(outline(whole).equals(outline(damaged)) || !damaged.warnings().isEmpty(), what);
		}
		assertFalse(damaged.summary().contains("as designed"), what);
	}

	private static List<JsonElement> outline(ChangePlan plan) {
		return PlanJson.of(plan).getAsJsonArray("steps").asList();
	}
}
