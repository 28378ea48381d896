package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What the user reads about stated resources. PlacementOracleTest checks where they run. */
class StatedWhatIfTest {
	private final String remote = design("remote");

	@Test
	void aServiceOutlastsTheConnectionToItsNode() {
		Prediction prediction = failure(remote, "n1");
		assertEquals(Verdict.FAILOVER, prediction.verdict());
		assertEquals(Fate.Kind.UNAFFECTED, prediction.fate("app").orElseThrow().kind());
	}

	@Test
	void aRemoteNodeIsFencedBeforeItsServicesMove() {
		Prediction prediction = failure(remote, "edge");
		assertEquals(Verdict.FAILOVER, prediction.verdict(), prediction.summary());
		assertEquals(Fate.Kind.MOVED, prediction.fate("app").orElseThrow().kind());
		assertTrue(prediction.fences().getFirst().atMillis() > 60_000);
		assertEquals(Verdict.BLOCKED, failure(remote.replace("n3 edge", "n3"), "edge").verdict());
		assertEquals(Verdict.UNKNOWN, failure(remote.replaceFirst("op monitor.*", ""), "edge").verdict());
	}

	@Test
	void fencingIsOffUnderItsNewNameToo() {
		String off = with("property fencing-enabled=false").replace("debian12", "el10");
		assertEquals(Verdict.DATA_AT_RISK, failure(off, "n1").verdict());
		assertEquals(Verdict.DATA_AT_RISK, failure(off, "edge").verdict());
	}

	@Test
	void aServiceRestartsWithItsGuestNode() {
		assertEquals("inside stops with machine", failure(design("guest"), "n1").fate("app").orElseThrow().why());
		assertEquals(Fate.Kind.UNAFFECTED, failure(design("guest"), "n2").fate("app").orElseThrow().kind());
	}

	@Test
	void resourcesThatRunTogetherAreEachNamed() {
		String design = with("primitive a Dummy\nprimitive b Dummy\ncolocation b with a\nlocation a prefers n3");
		assertTrue(failure(design, "n3").summary().contains("a and b restart"));
	}

	@Test
	void tooFewInstancesAreAnOutage() {
		assertEquals(Verdict.OUTAGE, failure(design("clone-min"), "n1").verdict());
	}

	@Test
	void aRuleOnTheDcIsOpenOnlyAfterAnElection() {
		String design = with("cib dc-uuid=2\nlocation edge rule \"#is_dc eq false\" score=-INFINITY");
		assertEquals(Verdict.FAILOVER, failure(design, "n1").verdict());
		assertEquals(1, failure(design, "n2").unknowns().size());
	}

	@Test
	void aConstraintOnTheInsideOfACloneIsOpenWhereItMatters() {
		String clone = "clone cs {\nmeta clone-max=1\nprimitive c ocf:pacemaker:Dummy\n}\n"
				+ "location cs prefers n2 score=5\n";
		assertEquals(1, failure(with(clone + "location c prefers n3"), "n1").unknowns().size());
		assertEquals(List.of(), failure(with(clone + "location c prefers n2"), "n1").unknowns());
		assertEquals(List.of(), failure(with(clone + "location cs prefers n3"), "n1").unknowns());
	}

	@Test
	void aColocationWithAGroupIsOpenOnlyIfTheGroupCannotStart() {
		String design = with("""
				primitive base ocf:pacemaker:Dummy { meta target-role=Stopped }
				primitive rider ocf:pacemaker:Dummy
				group team { primitive mate ocf:pacemaker:Dummy }
				colocation rider with team
				order base then team""");
		assertEquals(1, failure(design, "n1").unknowns().size());
		assertEquals(List.of(), failure(design.replace("=Stopped", "=Started"), "n1").unknowns());
	}

	@Test
	void bothAgentsOfSbdTakeItsMsgwait() {
		assertEquals(failure(remote.replace("fence_xvm", "fence_sbd"), "n1").millis(),
				failure(remote.replace("fence_xvm", "external/sbd"), "n1").millis());
	}

	@Test
	void machinesInACloudHaveNoCables() {
		assertEquals(List.of(), Parts.of(Designs.effective(remote.replace("fence_xvm", "fence_gce"))).undescribed());
		assertEquals(2, Parts.of(Designs.effective(remote.replace("fence_xvm", "fence_apc"))).undescribed().size());
	}

	private String with(String statements) {
		return remote.replace("node n3", "node n3\n" + statements);
	}

	private static String design(String name) {
		return Designs.read("testdata/placement/" + name + ".cluster");
	}

	private static Prediction failure(String design, String part) {
		EffectiveCluster cluster = Designs.effective(design);
		return WhatIf.of(cluster).failure(RackTest.parts(cluster, part));
	}
}
