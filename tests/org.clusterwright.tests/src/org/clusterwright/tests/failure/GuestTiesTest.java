package org.clusterwright.tests.failure;

import static org.clusterwright.tests.guests.ImageDesigns.ONE;
import static org.clusterwright.tests.guests.ImageDesigns.STATED;
import static org.clusterwright.tests.guests.ImageDesigns.VM;
import static org.clusterwright.tests.guests.ImageDesigns.fixed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A guest stays with the file system of its image, judged by crm_simulate. */
@StartsPrograms
class GuestTiesTest {
	private static final Pattern ACTION = Pattern
			.compile("Resource action: (vm1|store1_fs) +(start|stop|migrate_to) on (node\\d)");
	private static final String BAN = "<rsc_location id='ban' rsc='%s' node='node1.example.com' score='-INFINITY'/>";
	private static final List<String> START = List.of("store1_fs start node2", "vm1 start node2");

	@TempDir
	Path folder;

	static Stream<Named<String>> tied() {
		return Stream.of(Named.of("vm", ONE),
				Named.of("stated", fixed(fixed(ONE.replace(VM, STATED), "storage-untied"), "guest-image-migration")));
	}

	private String started(String design) throws IOException {
		String cib = Cibs.text(CibTree.of(Designs.effective(RealScheduler.onItsStack(design))));
		SettledCluster cluster = SettledCluster.start(folder, cib.replace("></nvpair>", "/>"));
		assertEquals(Map.of("store1", "node1.example.com"), cluster.running());
		return cluster.cib();
	}

	/** What happens to the guest and its file system, in order. */
	private List<String> actions(String cib, String... events) {
		String[] command = Stream.concat(Stream.of("crm_simulate", "-S", "-q", "1", "--xml-pipe"), Stream.of(events))
				.toArray(String[]::new);
		String output = Tool.run(folder, Map.of("CIB_shadow_dir", folder.toString()), cib, command).assertOk().output();
		return ACTION.matcher(output).results().map(one -> one.group(1) + " " + one.group(2) + " " + one.group(3))
				.toList();
	}

	private List<String> afterBan(String cib, String resource) {
		return actions(cib.replace("</constraints>", BAN.formatted(resource) + "</constraints>"));
	}

	@ParameterizedTest
	@MethodSource("tied")
	void theGuestStopsBeforeItsFileSystemAndStartsAfterIt(String design) throws IOException {
		String cib = started(design);
		List<String> move = Stream.concat(Stream.of("vm1 stop node1", "store1_fs stop node1"), START.stream()).toList();
		assertEquals(move, afterBan(cib, "store1"));
		// Before Pacemaker 2.1.6, what follows a group cannot move the DRBD below that, and waits.
		List<String> banned = afterBan(cib, "vm1");
		assertTrue(banned.equals(move) || banned.equals(List.of("vm1 stop node1")), banned.toString());
		assertEquals(START, actions(cib.replaceFirst("dc-uuid=\"\\d\"", "dc-uuid=\"2\""),
				"--node-fail=node1.example.com"));
	}

	@Test
	void anUntiedGuestLeavesItsImageBehind() throws IOException {
		List<String> actions = afterBan(started(ONE.replace(VM, "vm vm1 in prefer_node1")), "vm1");
		assertTrue(actions.contains("vm1 migrate_to node1") && !actions.contains("store1_fs start node2"),
				actions.toString());
	}
}
