package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply has stopped in maintenance mode, with a node in corosync.conf that has never joined. */
@StartsPrograms
class UnjoinedNodeTest {
	private static final String TWO = LivePlanTest.DESIGN;
	private static final String THREE = edited(TWO, "service web",
			"node three id 3 { nic eno1  bmc 192.168.10.113  method bmc { call bmc } }\nservice web");

	@ParameterizedTest
	@ValueSource(booleans = {true, false})
	void aRollbackForgetsItAndThenEndsMaintenanceMode(boolean answers, @TempDir Path directory) throws IOException {
		String earlierCib = SimulatedCluster.design(TWO).text("one", SimulatedCluster.CIB);
		SimulatedCluster cluster = new SimulatedCluster(THREE, directory, Optional.of(earlierCib));
		cluster.edit(cib -> {
			cib.section("crm_config").setPair("cluster_property_set", LiveCib.MAINTENANCE_MODE, "true");
			cib.section("nodes").add(new CibElement("node").set("id", "3").set("uname", "three.example.com"));
		});
		for (String member : List.of("one", "two")) {
			cluster.answer(member, "marks", Marks.MAINTENANCE + "\n");
			cluster.answer(member, "file " + SimulatedCluster.CIB, earlierCib);
		}
		cluster.answer("three", "marks", Marks.NEW + "\n");
		cluster.answer("three", "processes", "");
		cluster.answer("three", "cib", null);
		cluster.answer("three", "monitor", null);
		Draft.Inputs found = cluster.survey(TWO);
		ClusterState state = answers ? found.state()
				: new ClusterState(found.state().nodes().subList(0, 2), Map.of("three", "no route to host"));
		ChangePlan plan = ChangePlanner.plan(new Draft.Inputs(found.design(), found.previous(), state, found.secrets(),
				false, true), Optional.of(cluster.shells())).plan();
		assertEquals(List.of(), plan.obstacles());
		List<String> titles = plan.steps().stream().map(Step::title).toList();
		int load = titles.indexOf("Change the cluster's resources");
		assertEquals(List.of("Reload corosync", "Make Pacemaker forget three.example.com"),
				titles.subList(load - 2, load));
		assertTrue(plan.steps().get(load).notes().contains("This turns maintenance mode off again."));
	}
}
