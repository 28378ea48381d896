package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Virtual machines with DRBD 9.2: the replication cable of node2 is pulled, and then node1 hangs. */
class Drbd9StatusTest {
	private static final PlannedCluster DESIGN = PlannedCluster
			.of(Designs.effective(Designs.read("testdata/machines/drbd-quorum.cluster")));

	private static ClusterStatus at(String moment, String... nodes) {
		return new RecordedMachines("../drbd9/quorum-cut", moment, nodes).status(DESIGN);
	}

	private static List<String> saidOfDb(ClusterStatus status) {
		return status.judgements().stream().filter(one -> one.name().equals("db")).map(Judgement::says).toList();
	}

	@Test
	void twoOfThreeCopiesAreStillReplicated() {
		assertEquals(List.of("db has lost DRBD quorum on node2", "db is out of date on node2",
				"db lacks a connection on node1 and node3", "node2 is locked out of db"),
				saidOfDb(at("cut", "node1", "node2", "node3")).stream().sorted().toList());
	}

	@Test
	void theLastGoodCopyHasNoQuorum() {
		List<String> said = saidOfDb(at("broken", "node2", "node3"));
		assertTrue(said.containsAll(List.of("db cannot connect", "db has lost DRBD quorum on node3", "db is stopped")),
				said.toString());
	}

	@Test
	void aGuestDoesNotStartOnTheLosersCopy() {
		PlannedCluster guests = PlannedCluster.of(Designs.effective(Designs.read("testdata/machines/qnetd.cluster")));
		List<String> said = new RecordedMachines("../drbd9/guest-cut", "broken", "node2").status(guests).judgements()
				.stream().map(Judgement::says).toList();
		assertTrue(said.containsAll(List.of("vm1 is stopped", "node2 is locked out of vm1")), said.toString());
		assertEquals(List.of(),
				new RecordedMachines("../drbd9/guest-cut", "end", "node1", "node2").status(guests).judgements());
	}

	@Test
	void nothingIsLeftOnceAllAreBack() {
		assertEquals(List.of(), at("end", "node1", "node2", "node3").judgements());
	}
}
