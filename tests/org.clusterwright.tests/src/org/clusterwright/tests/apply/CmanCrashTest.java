package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The crash of a node on rhcs3, on what its real daemons answered. */
@StartsPrograms
class CmanCrashTest {
	private static final Design DESIGN = SimulatedCluster.design(Designs.read("examples/an-clusterA.cluster"));
	private static final String CLUSTER_CONF = "/etc/cluster/cluster.conf";
	private static final String VICTIM = "an-node01";
	private static final String SURVIVOR = "an-node02";

	@TempDir
	private Path directory;
	private OperatedCluster cluster;

	private static String healthy(String node, String heading) {
		return switch (heading) {
			case "login-path" -> "client 10.20.0.200\naddress 10.20.0." + node.substring(node.length() - 1) + "\n";
			case "drbd", "drbd-settings" -> "version: 8.3.11 (api:88/proto:86-96)\n"
					+ " 0: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----\n"
					+ "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:0\n";
			case "file " + CLUSTER_CONF -> DESIGN.text(node, CLUSTER_CONF);
			default -> Designs.read("testdata/rhcs3/states/healthy/" + Map.of("cman", "cman_tool-status", "cman-nodes",
					"cman_tool-nodes", "fence-domain", "fence_tool-ls", "clustat", "clustat-x").get(heading) + ".txt");
		};
	}

	@BeforeEach
	void start() throws IOException {
		cluster = new OperatedCluster(DESIGN, "", directory);
		for (String node : DESIGN.nodeNames()) {
			for (String heading : List.of("login-path", "drbd", "drbd-settings", "cman", "cman-nodes", "fence-domain",
					"clustat")) {
				cluster.answer(node, heading, healthy(node, heading));
			}
		}
		agent("fence_ipmilan", 0);
		agent("fence_apc", 0);
		// With this, the agents are asked a second time at once.
		cluster.program("sleep", ":");
	}

	private void agent(String name, int status) throws IOException {
		cluster.program(name, "input=$(cat); case $input in action=metadata) echo '<action name=\"status\"/>' ;; "
				+ "*) echo \"$NODE\" $input >> " + name + ".input; exit " + status + " ;; esac");
	}

	private ActionPlan plan() throws IOException {
		return cluster.plan(Kind.CRASH, "", VICTIM);
	}

	@Test
	void theUserAgreesToAnOutageOfTheNodesServices() throws IOException {
		ActionPlan plan = plan();
		assertTrue(plan.isOutage());
		assertTrue(plan.effects().toString().contains("vm1 stops."), plan.effects()::toString);
		assertFalse(plan.effects().toString().contains("vm3 stops."), plan.effects()::toString);
		String input = Files.readString(directory.resolve("fence_ipmilan.input"));
		assertTrue(input.startsWith(SURVIVOR + " action=status ipaddr=an-node01.ipmi "), input);
		assertFalse(input.contains("reboot"), input);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			an-node02 | cman-nodes    | ' M '              | ' X '              | Not every node is a member
			an-node02 | fence-domain  | none               | fencing            | waits for fencing
			an-node02 | clustat       | "started"          | "recovering"       | has failed, is changing
			an-node02 | clustat       | flags_str=""       | flags_str="frozen" | or is frozen
			an-node01 | cman          | 'Quorum: 1'        | 'Quorum: 2'        | would lose quorum
			an-node01 | cman          | Node votes         | Other              | votes cannot be read
			an-node01 | drbd          | UpToDate/UpToDate  | UpToDate/Diskless  | only current copy
			an-node01 | drbd-settings | ' C '              | ' A '              | protocol C
			an-node02 | login-path    | 10.20.0.200        | 10.20.0.1          | goes through an-node01
			an-node02 | file /etc/cluster/cluster.conf | fence_\\w+" | fence_manual" | no method that is known
			""")
	void eachGuardRefuses(String node, String heading, String old, String next, String words) {
		cluster.answer(node, heading, healthy(node, heading).replaceAll(old, next));
		assertRefused(this::plan, words);
	}

	@Test
	void oneFenceMethodMustSeeTheNodeAsOn() throws IOException {
		agent("fence_ipmilan", 1);
		assertTrue(plan().canRun());
		agent("fence_apc", 2);
		assertRefused(this::plan, "as off, although it is running");
	}

	@Test
	void aLockRefuses() {
		cluster.answer(SURVIVOR, "lock", "1a2b3c4d\nsomebody\n2026-01-01T00:00:00Z\n1798454334\n");
		assertRefused(this::plan, "An apply or a job is under way");
		assertEquals(List.of(), List.of(directory.toFile().list((_, name) -> name.equals("state"))));
	}
}
