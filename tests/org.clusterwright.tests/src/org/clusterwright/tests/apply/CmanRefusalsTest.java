package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the planner refuses on a cluster that runs cman. */
class CmanRefusalsTest {
	private static final String TEXT = Designs.read("examples/an-clusterA.cluster");
	private static final String CLUSTER_CONF = "file /etc/cluster/cluster.conf";
	private static final String SECOND = "an-node02";

	private static Answers healthy;

	@BeforeAll
	static void start() throws IOException {
		Design design = design(TEXT);
		Shells none = new Shells(_ -> fail("planning runs nothing on this stack"));
		healthy = new Answers(design, OfflineState.of(design, design), none).with(".*", "skipped", "macs")
				.with(".*", "redhat-release", Designs.read("testdata/systems/rhcs3"));
		for (String node : design.nodeNames()) {
			String answers = "testdata/status/1-usual/" + node + "/";
			healthy = healthy.with(node, "cman", Designs.read(answers + "cman_tool-status"))
					.with(node, "cman-nodes", Designs.read(answers + "cman_tool-nodes"))
					.with(node, "clustat", Designs.read(answers + "clustat"))
					.with(node, "fence-domain", Designs.read(answers + "fence_tool"))
					.with(node, "drbd", Designs.read(answers + "kernel")
							.replaceAll("(?m)^(/proc/drbd:|.*\n)", ""));
		}
		assertAccepted(healthy.plan());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			cman       | (?s).+             | ''                         | cman is not running on an-node02
			cman       | Quorum: 1          | Quorum: 2 Activity blocked | an-node02 has no quorum
			cman-nodes | ' M '              | ' X '                      | Not every node is a member, as an-node02
			fence-domain | (?s).+           | ''                         | fenced does not answer on an-node02
			fence-domain | none             | fencing                    | fenced on an-node02 waits
			clustat    | </clustat>         | ''                         | rgmanager does not answer on an-node02
			drbd       | (?s).+             | something else             | The state of DRBD on an-node02 cannot be read
			drbd       | ds:UpToDate        | ds:Inconsistent            | DRBD is not in sync on an-node02
			drbd       | Connected(.*)/Up\\w+ | StandAlone$1/DUnknown     | DRBD is not in sync on an-node02
			""")
	void anUnwellNodeIsRefused(String heading, String pattern, String replacement, String reason) throws IOException {
		assertRefused(() -> healthy.edit(SECOND, heading, text -> text.replaceFirst(pattern, replacement)).plan(),
				reason);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			</cluster>      | ''                                     | cluster.conf on an-node02 is not well-formed
			secauth="off"   | secauth="on"                           | <totem> changes in cluster.conf
			nodeid="2"      | nodeid="3"                             | ID or name changes
			<fence_daemon   | <fence_daemon clean_start="1"          | clean_start changes in <fence_daemon>
			</clusternodes> | <clusternode name="c"/></clusternodes> | The number of nodes changes
			""")
	void whatCmanCannotReloadIsRefused(String from, String to, String reason) throws IOException {
		assertRefused(() -> healthy.replace(SECOND, CLUSTER_CONF, from, to).plan(), reason);
	}

	@Test
	void nodesAndStorageAreLeftToTheRunbook() throws IOException {
		assertRefused(() -> healthy.with(SECOND, CLUSTER_CONF, null).plan(), "an-node02 is in no cluster yet");
		assertRefused(() -> healthy.plan(design(edited(TEXT, "rate 20MiB/s", "rate 30MiB/s"))),
				"/etc/drbd.d/global_common.conf changes, and storage is in use");
	}
}
