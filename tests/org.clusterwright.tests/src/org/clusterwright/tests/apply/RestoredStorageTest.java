package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.DesignedStorage;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of each kind of storage, on minimal systems that see only disks and partitions. */
class RestoredStorageTest {
	private static final Backup BACKUP = new Backup("c", "", "", Map.of(), "", List.of(), new TreeMap<>(),
			new TreeMap<>(), new TreeMap<>());

	private static Draft.Inputs blankNodes(String name) {
		Design design = SimulatedCluster.design(Designs.read(name + ".cluster"));
		Design other = SimulatedCluster.design(LivePlanTest.DESIGN.replace("node one", "node x")
				.replace("node two", "node y"));
		ClusterState assumed = OfflineState.of(other, design);
		List<SurveyedNode> nodes = new ArrayList<>();
		for (String node : design.nodeNames()) {
			Map<String, String> sections = new HashMap<>(assumed.node(node).orElseThrow().sections());
			sections.put("storage", survivingDisks(design, design.node(node).orElseThrow()));
			nodes.add(new SurveyedNode(node, sections));
		}
		return new Draft.Inputs(design, Optional.empty(), new ClusterState(nodes, Map.of()), SecretSource.NONE, false,
				false);
	}

	private static String survivingDisks(Design design, EffectiveNode node) {
		List<String> lines = new ArrayList<>(DesignedStorage.answer(Manuals.site(design.cluster(), design.generated()),
				node.name().value(), design.cluster().partitions().of(node)).lines()
				.filter(line -> line.matches("(disk|partition|device) /dev/(sd|vd|nvme|disk/).*")).toList());
		design.cluster().replication().resources().stream().flatMap(resource -> CopyDisk.on(resource, node).stream())
				.forEach(copy -> lines.add("metadata " + copy.name() + " consistent"));
		return String.join("\n", lines) + "\nend\n";
	}

	@ParameterizedTest
	@ValueSource(strings = { "examples/gfs2", "examples/guests", "examples/three-nodes", "examples/drbd-quorum",
			"examples/iscsi", "examples/postgresql-streaming", "testdata/machines/shop", "testdata/machines/orders",
			"testdata/machines/el10-postgresql", "testdata/machines/guest-disks", "testdata/machines/qnetd" })
	void noStepCanWriteToADisk(String name) throws IOException {
		Draft draft = new Draft(blankNodes(name).from(BACKUP));
		StorageSteps storage = new StorageSteps(draft);
		storage.check();
		storage.addSteps();
		ChangePlan plan = accepted(draft.build(List.of()));
		assertEquals(Set.of(), ClusterChanges.Consent.neededFor(plan));
		for (Step step : plan.steps()) {
			assertEquals(List.of(), step.irreversible());
			assertFalse(step.actions().toString().matches("(?s).*(echo yes|mkfs|create-md|lvm-2|25-lvm|initdb).*"),
					step::title);
		}
	}

	@ParameterizedTest
	@CsvSource({ "postgresql-streaming, 1", "galera, 1", "postgresql, 0", "redis, 1", "mariadb, 0" })
	void aDatabaseThatEachNodeKeptForItselfIsNotStartedEmpty(String example, int count) {
		Draft.Inputs inputs = blankNodes("examples/" + example);
		assertEquals(List.of(), disabled(inputs));
		assertEquals(count, disabled(inputs.from(BACKUP)).size());
	}

	static List<String> disabled(Draft.Inputs inputs) {
		return new LiveCib(new Draft(inputs)).design().configuration().all("nvpair")
				.filter(pair -> pair.get("name").equals("target-role") && pair.get("value").equals("Stopped"))
				.map(pair -> pair.parent().parent().id()).toList();
	}
}
