package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.results.ResultCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan respects what an import has guessed or not seen, and the schema that the cluster has. */
@StartsPrograms
class ImportedLimitsTest {
	private static final String CLUSTER = ResultCase.with("""
			manages resources
			primitive x ocf:pacemaker:Dummy { op monitor interval=9s  op start timeout=33s }
			primitive y ocf:pacemaker:Dummy { utilization cpu=2  meta priority=5  op monitor interval=9s }
			primitive z ocf:pacemaker:Dummy { op monitor interval=9s }
			order set (z x y)
			colocation x with z
			location x prefers a
			location x avoids b
			""");

	private static final String CLONE = "promotable c { primitive s ocf:pacemaker:Stateful { op defaults } }\n";

	@TempDir
	Path directory;

	private static String with(String design, String statement) {
		return edited(design, "manages resources", "manages resources\n" + statement);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			guessed set-order            | (z x y)              | (x y z)           | is z, x, y
			guessed set-order            | (z x y)              | (x z)             | is z, x, y
			guessed providers            | z ocf:pacemaker      | z ocf:heartbeat   | the provider of z is pacemaker
			guessed meta-attributes      | meta priority=5      | ''                | priority of y
			not-imported node-attributes | utilization cpu=2    | ''                | remove cpu of y
			not-imported operations      | op start timeout=33s | ''                | the operation start of x
			not-imported lines           | colocation x with z  | ''                | the colocation of x and z
			not-imported lines           | location x avoids b  | ''                | the location of x for b
			""")
	void whatWasNotReadChangesNoCluster(String mark, String real, String imported, String words) throws IOException {
		Answers cluster = Answers.of(CLUSTER, directory);
		String differing = edited(CLUSTER, real, imported);
		assertRefused(() -> cluster.plan(design(with(differing, mark))), words, mark.split(" ")[1]);
		assertAccepted(cluster.plan(design(differing)));
		assertAccepted(cluster.plan(design(with(CLUSTER, mark + "\nproperty cluster-delay=90s"))));
	}

	@Test
	void commandsThatMayNeverHaveRunChangeNoCluster() throws IOException {
		Answers cluster = Answers.of(CLUSTER, directory);
		String guessed = with(CLUSTER, "guessed conditions");
		assertAccepted(cluster.plan(design(guessed)));
		assertRefused(() -> cluster.plan(design(with(guessed, "property cluster-delay=90s"))), "'conditions'");
	}

	@Test
	void anAddressThatWouldFailBackKeepsItsFailures() {
		String text = edited(ResultCase.with("failover-domain d { member a }\n"
				+ "service web in d { start ip 10.0.0.50/24 }\n"), "debian12", "el9");
		assertFalse(design(text).text("a", SimulatedCluster.CIB).contains("failure-timeout"));
		assertHas(design(edited(text, "domain d", "domain d no-failback")).text("a", SimulatedCluster.CIB),
				"failure-timeout");
	}

	@Test
	void whatMovesAfterAFirstPromotionIsNamed() throws IOException {
		String text = ResultCase.with("manages resources\nprimitive x ocf:pacemaker:Dummy\n"
				+ "location x prefers a score=1\n");
		ChangePlan plan = Answers.of(text, directory).plan(design(with(text, CLONE
				+ "location c avoids b\ncolocation x with c:Promoted score=-50")));
		assertHas(notes(plan), "Once s can be promoted, Pacemaker may move x");
		assertEquals(List.of("x"), plan.services());
	}

	@Test
	void noGuessedOrderIsWrittenDownAsAProcedure() {
		String guessed = with(CLUSTER, "guessed set-order");
		assertRefused(() -> Answers.offline(design(guessed), design(with(guessed, "property cluster-delay=90s"))),
				"would apply a guess");
	}

	@Test
	void anOldSchemaIsRaisedOnlyForWhatNeedsIt() throws IOException {
		Answers old = Answers.of(CLUSTER, directory).withCib(cib -> cib.set("validate-with", "pacemaker-3.2"));
		assertFalse(notes(old.plan(design(with(CLUSTER, "property cluster-delay=90s")))).contains("schema"));
		assertFalse(notes(old.plan(design(with(CLUSTER, CLONE)))).contains("schema"));
		ChangePlan raising = old.plan(design(edited(CLUSTER, "x with z", "x with z influence=false")));
		assertHas(notes(raising), "raised from pacemaker-3.2 to pacemaker-3.6");
		assertHas(raising.undoSentence(), "keeps the CIB's schema");
		assertRefused(() -> old.withCib(cib -> cib.set("validate-with", "pacemaker-2.10"))
				.plan(design(edited(CLUSTER, "x with z", "x with z influence=false"))), "cibadmin --upgrade");
	}

	@Test
	void turningOffTheLinkCheckOfAnAddressRestartsNothing() throws IOException {
		String text = edited(ResultCase.with("service web { start ip 10.0.0.50/24 }\n"), "debian12", "el9")
				.replace("eth0", "eno1");
		String cib = design(text).text("a", SimulatedCluster.CIB);
		assertHas(cib, "check_link_status", "failure-timeout");
		String released = cib.replaceAll("<instance_attributes [^>]*>\\s*<nvpair [^>]*check_link_status[^>]*>\\s*"
				+ "</instance_attributes>|<nvpair [^>]*\"failure-timeout[^>]*>", "");
		ChangePlan plan = new SimulatedCluster(text, directory, Optional.of(released)).plan(text).plan();
		assertHas(plan.steps().stream().map(Step::diff).toList().toString(), "check_link_status");
		assertEquals(List.of(), plan.services());
	}

	private static String notes(ChangePlan plan) {
		return plan.steps().stream().map(Step::notes).toList().toString();
	}
}
