package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.clusterwright.status.Answer;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** A member of the cluster on which Pacemaker does not run. */
class StoppedPacemakerTest {
	@Test
	void theErrorIsQuotedAndNotTheXmlAroundIt() {
		RecordedMachines machines = new RecordedMachines("standby", "end", "node1", "node2");
		String said = Designs.read("testdata/machines/recorded/nfs-debian12/standby/node1-broken-crm_mon.xml");
		machines.answers.get("node1").put(Probe.SERVICES, new Answer(0, said));
		assertEquals(List.of("Its log shows why it stopped. Current error: crm_mon: Connection to cluster failed: "
				+ "Connection refused. When the machine is ready to join, run "
				+ "\"clusterwright operate FILE start node1\"."), machines.status().judgements().stream()
						.filter(judgement -> judgement.concern() == Concern.NOT_RUNNING).map(Judgement::look).toList());
	}
}
