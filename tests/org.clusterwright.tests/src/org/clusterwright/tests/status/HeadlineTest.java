package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.apply.desk.GridRow;
import org.clusterwright.apply.desk.Headline;
import org.clusterwright.apply.desk.StandbyCells;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Probe;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.readers.ExplainedCib;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The first line of the Status view. */
class HeadlineTest {
	private final RecordedMachines machines = new RecordedMachines("move", "end", "node1", "node2");
	private final Headline headline = new Headline();

	private String at(int minute) {
		return headline.of(machines.status(), Instant.EPOCH.plusSeconds(60L * minute)).text();
	}

	private void stopTheAddress() {
		machines.change(Probe.SERVICES, "(IPaddr2\" role=\")Started(\" active=\")true", "$1Stopped$2false");
	}

	@Test
	void anOutageIsTimedFromWhenItWasSeenToBegin() {
		assertTrue(at(0).startsWith("Services run"), at(0));
		stopTheAddress();
		assertEquals("files is down", at(1));
		assertEquals("files has been down for 3 min", at(4));
	}

	@Test
	void oneThatWasThereBeforeMayBeOlder() {
		stopTheAddress();
		at(0);
		assertEquals("files has been down for at least 2 min", at(2));
	}

	@Test
	void whatIsStillStartingIsDown() {
		machines.change(Probe.SERVICES, "(IPaddr2\" role=\")Started", "$1Starting");
		assertEquals("files is down", at(0));
	}

	@Test
	void whatIsNotSeenIsNotFine() {
		machines.answers.clear();
		assertEquals("The state of the services is unknown", at(0));
	}

	@Test
	void maintenanceModeLeavesItOpenWhetherAServiceRuns() {
		machines.change(Probe.SERVICES, "maintenance-mode=\"false", "maintenance-mode=\"true");
		assertInDoubt("the cluster monitors nothing");
	}

	@Test
	void soDoesASilentNodeThatIsStillAMember() {
		machines.answers.remove(active());
		assertInDoubt("There is no answer from");
	}

	@Test
	void soDoesALostLink() {
		machines.change(Probe.KERNEL, "MII Status: up", "MII Status: down");
		assertInDoubt("has no link");
	}

	@Test
	void soDoesAStopThatHasBegun() {
		machines.change(Probe.SERVICES, "(IPaddr2\" role=\")Started", "$1Stopping");
		assertEquals("It is not known whether files runs", at(0));
	}

	@Test
	void aNodeThatIsStillJoiningDoesNotSpeakForTheCluster() {
		machines.answers.get("node1").put(Probe.SERVICES, new Answer(0, machines.answers.get("node1")
				.get(Probe.SERVICES).text().replaceFirst("<current_dc [^>]*>", "<current_dc present=\"false\"/>")
				.replace("unclean=\"false", "unclean=\"true").replace("active=\"true", "active=\"false")));
		assertTrue(at(0).startsWith("Services run"), at(0));
	}

	@Test
	void aSilentIdleNodeDoesNot() {
		machines.answers.keySet().retainAll(List.of(active()));
		assertTrue(at(0).startsWith("Services run"), at(0));
	}

	private String active() {
		return machines.status().services().getFirst().nodes().getFirst();
	}

	private void assertInDoubt(String why) {
		ClusterStatus status = machines.status();
		assertEquals("It is not known whether files runs", at(0));
		assertTrue(status.doubt().orElseThrow().contains(why), status.doubt()::toString);
		String report = machines.answers.values().iterator().next().get(Probe.SERVICES).text();
		ResourceList list = ResourceList.of(Map.of("monitor", report), status.design()).orElseThrow();
		GridRow row = StandbyCells.at(Instant.EPOCH, status).fill(GridRow.of(PlacedRow.of(list, status.design())))
				.getFirst();
		assertEquals("files \u25b2 not known", row.placed().name() + " " + row.state().text());
		row.children().forEach(member -> assertEquals(row.state(), member.cells().get(active())));
	}

	@Test
	void mixedVersionsAreNamed() {
		machines.change(Probe.SERVICES, "(name=\"node2[^>]* feature_set=\")[\\d.]+", "$13.20.0");
		assertEquals(List.of("Pacemaker on node1 is older than on the other nodes"),
				machines.status().judgements().stream().filter(found -> found.concern() == Concern.MIXED_VERSIONS)
						.map(found -> found.says()).toList());
	}

	@Test
	void theCibTimesAnOutageUnlessANodeIsAway() {
		String cib = Designs.read("testdata/status/inherited/no-primary/cib.xml").replace("\"17986542", "\"16986542");
		String stopped = cib.replaceAll("(<lrm_rsc_op id=\"pg_ip[^>]*rc-code=\")0", "$17");
		Function<String, Optional<Long>> since = xml -> ExplainedCib.read(xml, ZoneOffset.UTC, name -> name)
				.orElseThrow().downSince("pg_ip").map(OffsetDateTime::toEpochSecond);
		assertEquals(Optional.empty(), since.apply(cib));
		assertEquals(Optional.of(1698654285L), since.apply(stopped));
		assertEquals(Optional.empty(), since.apply(stopped.replaceFirst("(?s)<node_state id=\"1.*?</node_state>", "")));
	}

	@Test
	void logsWithoutAnErrorTakeTheCauseFromTheStatus() {
		stopTheAddress();
		EvidenceSet evidence = new EvidenceSet();
		evidence.addStatus(machines.status());
		assertEquals(List.of("files cannot run."),
				evidence.judge(Map.of()).stillWrong().stream().map(verdict -> verdict.what()).toList());
	}
}
