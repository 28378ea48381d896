package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.states.ModelShells.Interruption;
import org.clusterwright.tests.states.Operator.Ending;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that runs on one of the nodes which it restarts. */
@StartsPrograms
class OwnNodeTest {
	@TempDir
	Path directory;
	private ModelCluster cluster;

	private void build(String state) {
		cluster = Trial.build(state, new PacemakerTools(directory));
	}

	private void runOn(String name) throws IOException {
		String facts = "boot-id " + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")) + "pid-namespace "
				+ Files.readSymbolicLink(Path.of("/proc/self/ns/pid")) + "\n";
		Machine own = cluster.node(name);
		for (Machine node : cluster.nodes) {
			node.edits.put("facts", answer -> answer + (node == own ? facts : ""));
			node.edits.put("login-path", answer -> answer.replace("192.168.10.200", "192.168.10.1" + own.id));
		}
	}

	private Ending give(String order) {
		return give(order, new ModelShells(cluster, Interruption.NONE, 0));
	}

	private Ending give(String order, ModelShells shells) {
		return new Operator(cluster, new Order(order), directory).give(shells, () -> { });
	}

	private List<Integer> boots() {
		return cluster.nodes.stream().map(node -> node.boots).toList();
	}

	private void assertHandsOver(String order, String words) {
		assertEquals(Ending.FAILED, give(order), cluster.trace::toString);
		assertTrue(cluster.trace.getLast().contains(words), cluster.trace::toString);
		assertTrue(cluster.nodes.stream().noneMatch(node -> node.files.containsKey(Machine.STATE + "/lock")));
	}

	private void rebootAsAsked() {
		cluster.nodes.stream().filter(node -> node.files.containsKey("/run/clusterwright-apply-reboot.sh"))
				.forEach(cluster::reset);
		cluster.settle();
	}

	private void assertFinishes(String order) {
		assertEquals(Ending.DONE, give(order), cluster.trace::toString);
		assertTrue(cluster.nodes.stream().allMatch(node -> node.runsPacemaker && !cluster.isInStandby(node)));
		assertFalse(cluster.checker.hosts(ModelCluster.APP).isEmpty());
	}

	@AfterEach
	void nothingWasHarmed() {
		assertEquals(Set.of(), cluster.checker.violations, cluster.trace::toString);
	}

	@ParameterizedTest
	@CsvSource({ "update, node1", "update, node2", "apply nodes, node1", "apply nodes, node2" })
	void itsOwnNodeIsLastAndRebootsOnce(String order, String own) throws IOException {
		build("two");
		runOn(own);
		assertHandsOver(order, own + " reboots in a moment. When it is back, run the same command again on " + own);
		assertEquals(own.equals("node1") ? List.of(0, 1) : List.of(1, 0), boots());
		rebootAsAsked();
		assertFinishes(order);
		assertEquals(List.of(1, 1), boots());
		assertTrue(cluster.nodes.stream().allMatch(node -> node.updates == (order.equals("update") ? 1 : 0)));
	}

	@ParameterizedTest
	@CsvSource({ "reboot node1", "apply nodes" })
	void aRebootThatHasNotHappenedIsAskedForAgain(String order) throws IOException {
		build("two");
		runOn("node1");
		assertHandsOver(order, "reboots in a moment");
		assertHandsOver(order, "reboots in a moment");
		rebootAsAsked();
		assertFinishes(order);
	}

	@Test
	void theRecordOfOneJobDoesNotCountForTheNext() throws IOException {
		build("two");
		runOn("node1");
		assertHandsOver("reboot node1", "reboots in a moment");
		rebootAsAsked();
		assertFinishes("reboot node1");
		give("reboot node1", new ModelShells(cluster, Interruption.KILL,
				scripts -> scripts.getLast().contains("systemctl stop corosync")));
		cluster.nodes.forEach(node -> node.files.remove(Machine.STATE + "/lock"));
		assertHandsOver("reboot node1", "reboots in a moment");
	}

	@Test
	void aRollbackAfterTheRebootNeedsAnother() throws IOException {
		build("two");
		runOn("node1");
		assertHandsOver("apply nodes", "reboots in a moment");
		rebootAsAsked();
		assertHandsOver("apply unchanged", "node1 reboots in a moment");
		assertHandsOver("apply unchanged", "node1 reboots in a moment");
		rebootAsAsked();
		assertFinishes("apply unchanged");
		assertEquals(List.of(2, 2), boots());
	}

	@ParameterizedTest
	@CsvSource({ "reboot node2", "apply nodes" })
	void aRunFromOutsideThatDiesDuringARebootDoesNotRepeatIt(String order) {
		build("two");
		give(order, new ModelShells(cluster, Interruption.KILL,
				scripts -> scripts.size() > 1 && scripts.get(scripts.size() - 2).contains("--no-block reboot")));
		assertEquals(List.of(0, 1), boots());
		cluster.nodes.forEach(node -> node.files.remove(Machine.STATE + "/lock"));
		assertFinishes(order);
		assertEquals(1, cluster.node("node2").boots);
	}

	@Test
	void aDrillHasTwoHalves() throws IOException {
		build("two, served");
		runOn("node1");
		assertHandsOver("drill", "Now run the same command on node2.");
		assertHandsOver("drill", "Now run the same command on node2.");
		assertEquals(List.of(0, 1), boots());
		runOn("node2");
		assertFinishes("drill");
		assertEquals(List.of(1, 1), boots());
	}
}
