package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.desk.GridRow;
import org.clusterwright.apply.desk.Headline;
import org.clusterwright.apply.desk.StandbyCells;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.StatusCause;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What the nodes of a practice cluster answered during releng/bed troubles. */
class TroublesTest {
	private static final PlannedCluster SHOP = PlannedCluster
			.of(Designs.effective(Designs.read("testdata/status/troubles/shop.cluster")));

	private static ClusterStatus at(String moment, String... nodes) {
		ClusterStatus site = RecordedMachines.inTrouble(moment, nodes).status(SHOP);
		return new ClusterStatus(SHOP, site.nodes(), site.time(), true);
	}

	private static StatusCause assertOneRow(String says, ClusterStatus status) {
		assertEquals(List.of(says), status.causes().stream().filter(cause -> cause.severity() != Severity.INFO)
				.map(StatusCause::says).toList());
		return status.causes().getFirst();
	}

	/** The grid's own answer is from another moment, as it is after each change. */
	private static String cell(ClusterStatus status, String name, String node) {
		String other = Designs.read("testdata/status/troubles/unfenced/node1-services.txt");
		ResourceList list = ResourceList.of(Map.of("monitor", other), SHOP).orElseThrow()
				.withStates(status.report().orElseThrow(), SHOP);
		return StandbyCells.at(Instant.EPOCH, status).fill(GridRow.of(PlacedRow.of(list, SHOP))).stream()
				.filter(row -> row.placed().name().equals(name)).findFirst().orElseThrow().under(node)
				.map(GridRow.Cell::text).orElse("");
	}

	@Test
	void aPowerLossWithItsDeadBmcIsConfirmedAfterAWarning() {
		StatusCause cause = assertOneRow("Fencing node2 has failed", at("unfenced", "node1"));
		assertTrue(cause.effects().contains("bmc_node2 has failed"), cause.effects()::toString);
		AdvisedAction first = cause.actions().getFirst();
		assertEquals(List.of("confirm-fenced", "node2"), first.words());
		assertTrue(first.isLastResort());
		assertTrue(DesktopAdvice.beforeButton(first).endsWith("destroys data. Once it is off, use this button."));
	}

	@Test
	void aNodeThatAnswersIsFencedAgainInstead() {
		StatusCause cause = RecordedMachines.inTrouble("unfenced", "node1").booting("node2").status(SHOP).causes()
				.stream().filter(each -> each.code().equals("fencing-stuck")).findFirst().orElseThrow();
		assertEquals(List.of("fence", "node2"), cause.actions().getFirst().words());
	}

	@Test
	void itStaysOneRowWhileRecoveryWaitsForTheLastAttempt() {
		ClusterStatus status = at("confirmed", "node1");
		assertOneRow("node2 is down", status);
		assertEquals("\u2716 stopped", cell(status, "web", "node1"));
		assertEquals("\u2716 offline", cell(status, "node2", "node2"));
		assertEquals("", cell(status, "shop", "node2"));
	}

	@Test
	void aCutLinkPutsTheServiceInDoubtEverywhere() {
		ClusterStatus status = at("cut", "node1", "node2");
		assertOneRow("bond0 has no link on node1", status);
		assertEquals("It is not known whether web runs", new Headline().of(status, Instant.EPOCH).text());
		assertEquals(List.of("web"), status.notKnownToRun());
		assertEquals("\u25b2 not known", cell(status, "web", "node1"));
	}

	@Test
	void aCutOffNodeIsLeftOnlyForOneThatHasTheLinkAndCurrentData() {
		assertEquals(List.of(List.of("standby", "node1")), adviceOnLink(at("cut", "node1", "node2")));
		assertEquals(List.of(), adviceOnLink(at("cut", "node1")));
		String text = Designs.read("testdata/status/troubles/shop.cluster").replace(" replication", "")
				.replace("on bond0", "on bond0 replication");
		assertEquals(List.of(), adviceOnLink(RecordedMachines.inTrouble("cut", "node1", "node2")
				.status(PlannedCluster.of(Designs.effective(text)))));
	}

	private static List<List<String>> adviceOnLink(ClusterStatus status) {
		return status.judgements().stream().filter(found -> found.says().equals("bond0 has no link on node1"))
				.findFirst().orElseThrow().actions().stream().map(AdvisedAction::words).toList();
	}

	@Test
	void aSilentMemberIsNotShownAsOnline() {
		assertEquals("\u25b2 not known", cell(at("cut", "node2"), "node1", "node1"));
	}
}
