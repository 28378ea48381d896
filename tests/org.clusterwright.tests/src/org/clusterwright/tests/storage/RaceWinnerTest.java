package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One node must win all dual-primary resources, or a failed replication link fences both. */
@StartsPrograms
class RaceWinnerTest {
	private static final String WINNER = "race-winner an-node01";
	private static final String WARNING = "dual-primary-race";

	private static String tutorial(String instead) {
		String design = Designs.read("testdata/machines/tutorial.cluster");
		assertHas(design, WINNER);
		return design.replace(WINNER, instead);
	}

	private static String handler(String design, String resource) {
		String file = Sample.of(design).file("/etc/drbd.d/" + resource + ".res");
		return Pattern.compile("(?m)^\\s*fence-peer\\s+\"(.*)\";").matcher(file).results().map(m -> m.group(1))
				.findFirst().orElse("");
	}

	@ParameterizedTest
	@CsvSource({ "an-node01.alteeve.com, /usr/lib/drbd/crm-fence-peer.sh",
			"an-node02.alteeve.com, /usr/lib/drbd/crm-fence-peer.sh --net-hickup 21" })
	void onlyTheOtherNodeWaits(String host, String expected) {
		for (String resource : new String[] { "r0", "r1", "r2" }) {
			String script = "uname() { echo " + host + "; }; echo " + handler(tutorial(WINNER), resource);
			assertEquals(expected, Tool.run(Designs.root(), "sh", "-c", script).output().strip());
		}
	}

	@Test
	void waitOutlastsTheDetection() {
		assertHas(handler(tutorial(WINNER + "  net { ping-int 30s }"), "r0"), "--net-hickup 61)");
	}

	@Test
	void wrapperOfDebian13IsKept() {
		String design = tutorial(WINNER).replace("stack debian12", "stack debian13");
		assertTrue(handler(design, "r0").startsWith("/etc/drbd/crm-fence-peer.sh $("));
	}

	@Test
	void withoutWinnerThereIsAWarningAndNoFileChanges() {
		assertTrue(Designs.codes(tutorial("")).contains(WARNING));
		assertEquals("", handler(tutorial(""), "r0"));
		assertFalse(Designs.codes(tutorial(WINNER)).contains(WARNING));
	}

	@Test
	void oneDualPrimaryResourceNeedsNoWinner() {
		String design = tutorial("").replace("        dual-primary\n", "").replace("on sda5",
				"on sda5 { dual-primary }");
		assertFalse(Designs.codes(design).contains(WARNING));
	}

	@Test
	void namedHandlerKeepsItsOptionsAndWaitsToo() {
		String named = "handlers { fence-peer \"/usr/lib/drbd/crm-fence-peer.sh -t 60\" }";
		for (String design : List.of(tutorial(WINNER + "  " + named),
				tutorial(WINNER).replace("on sda6", "on sda6 { " + named + " }"))) {
			assertHas(handler(design, "r1"), "crm-fence-peer.sh -t 60 $([ $(uname -n) = an-node01.alteeve.com ]");
			assertFalse(Designs.codes(design).contains(WARNING));
		}
	}

	@Test
	void handlerThatCannotWaitGetsTheWarning() {
		String compound = "on sda6 { handlers { fence-peer \"/usr/lib/drbd/crm-fence-peer.sh; exit 4\" } }";
		assertTrue(Designs.codes(tutorial(WINNER).replace("on sda6", compound)).contains(WARNING));
	}

	@Test
	void importedHandlersMustAgreeUnlessAWinnerIsNamed() {
		String first = "handlers { fence-peer \"" + handler(tutorial(WINNER), "r0") + "\" }";
		String second = "on sda6 { " + first.replace("an-node01", "an-node02") + " }";
		assertTrue(Designs.codes(tutorial(first).replace("on sda6", second)).contains(WARNING));
		String named = tutorial(first + "  race-winner an-node02");
		assertEquals(handler(tutorial("race-winner an-node02"), "r0"), handler(named, "r0"));
	}

	@Test
	void testPlanCutsEveryResourceAndNamesTheSurvivor() {
		EffectiveCluster cluster = Designs.effective(tutorial(WINNER));
		String plan = Manuals.testPlan(cluster, (Plan) new Planner().plan(cluster, List.of())).markdown();
		assertHas(plan, "tcp dport { 7789, 7790, 7791 }");
		assertHas(plan, "`an-node01` must win every resource");
	}

	@Test
	void handlerThatFencesTheNodeIsLeftAlone() {
		String design = tutorial(WINNER + "  handlers { fence-peer /usr/lib/drbd/stonith_admin-fence-peer.sh }");
		assertEquals("", handler(design, "r0"));
	}

	@Test
	void importedWaitIsNoUnusualCommand() {
		String imported = "handlers { fence-peer \"" + handler(tutorial(WINNER), "r0") + "\" }";
		assertEquals(Designs.codes(tutorial(WINNER)), Designs.codes(tutorial(imported)));
		assertTrue(Designs.codes(tutorial(imported.replace("uname -n", "reboot"))).contains("run-by-root"));
	}

	@Test
	void winnerMustBeANode() {
		assertTrue(Designs.codes(tutorial("race-winner nobody")).contains("bad-value"));
	}
}
