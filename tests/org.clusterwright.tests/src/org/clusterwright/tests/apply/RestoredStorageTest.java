package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.DesignedStorage;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of each kind of storage, on minimal systems that see only disks and partitions. */
class RestoredStorageTest {
	private static final SortedMap<String, Backup.NodeFiles> NO_FILES = new TreeMap<>(
			Map.of("any", new Backup.NodeFiles(List.of(), new byte[0])));
	private static final Backup BACKUP = new Backup("c", "", "", Map.of(), "", List.of(), NO_FILES, NO_FILES,
			new TreeMap<>());

	private static Draft.Inputs blankNodes(String text) {
		Design design = SimulatedCluster.design(text);
		Design other = SimulatedCluster.design(LivePlanTest.DESIGN.replace("node one", "node x")
				.replace("node two", "node y").replace("debian12", design.cluster().stack().name().toString()));
		ClusterState assumed = OfflineState.of(other, design);
		List<SurveyedNode> nodes = new ArrayList<>();
		for (String node : design.nodeNames()) {
			Map<String, String> sections = new HashMap<>(assumed.node(node).orElseThrow().sections());
			sections.put("storage", survivingDisks(design, design.node(node).orElseThrow()));
			sections.putAll(SimulatedCluster.system(design));
			sections.put("skipped", Skip.MACS.word());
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
	@ValueSource(strings = { "examples/gfs2", "examples/guests", "examples/drbd-quorum",
			"examples/iscsi", "examples/postgresql-streaming", "testdata/machines/shop", "testdata/machines/orders",
			"testdata/machines/el10-postgresql", "testdata/machines/guest-disks", "testdata/machines/qnetd" })
	void noStepCanWriteToADisk(String name) throws IOException {
		ChangePlan plan = restore(Designs.read(name + ".cluster"));
		assertEquals(Set.of(), ClusterChanges.Consent.neededFor(plan));
		for (Step step : plan.steps()) {
			assertFalse(step.irreversible().toString().matches(".*(creat|writ|partition).*"), step::title);
			assertFalse(step.actions().toString().matches("(?s).*(echo yes . sh steps/[2-9]|mkfs|initdb).*"),
					step::title);
		}
	}

	@Test
	void externalMetadataCountsBeforeItsArrayIsAssembled() throws IOException {
		String metadata = "  meta-disk /dev/disk/by-partlabel/meta-1";
		String text = SimulatedCluster.edited(Designs.read("testdata/machines/shop.cluster").replace(metadata, ""),
				"port 7790", "port 7790" + metadata);
		assertTrue(restore(text).steps().toString().contains("mdadm --assemble /dev/md0"));
	}

	private static ChangePlan restore(String text) throws IOException {
		return accepted(ChangePlanner.plan(blankNodes(text).from(BACKUP), Optional.empty()).plan());
	}

	@ParameterizedTest
	@CsvSource({ "postgresql-streaming, 1", "galera, 1", "postgresql, 0", "redis, 1", "mariadb, 0" })
	void aDatabaseThatEachNodeKeptForItselfIsNotStartedEmpty(String example, int count) {
		Draft.Inputs inputs = blankNodes(Designs.read("examples/" + example + ".cluster"));
		assertEquals(List.of(), disabled(inputs));
		assertEquals(count, disabled(inputs.from(BACKUP)).size());
	}

	static List<String> disabled(Draft.Inputs inputs) {
		return new LiveCib(new Draft(inputs)).design().configuration().all("nvpair")
				.filter(pair -> pair.get("name").equals("target-role") && pair.get("value").equals("Stopped"))
				.map(pair -> pair.parent().parent().id()).toList();
	}
}
