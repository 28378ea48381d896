package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Facts;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Status and the list of resources, on what real daemons answered. Where only one node was recorded, the other members
 * get its answers. The recordings have no DRBD and no bonds, so those are healthy.
 */
class RecordedCmanTest {
	private static final String STATES = "testdata/rhcs3/states/";

	private static Answer answer(String state, String command, String... files) {
		int code = Designs.read(STATES + state + "/exit-codes.txt").contains(command + ": 0") ? 0 : 1;
		return new Answer(code, Stream.of(files).map(file -> Designs.read(STATES + state + "/" + file + ".txt"))
				.collect(Collectors.joining()));
	}

	private static NodeState node(String name, String state) {
		if (state.equals("-")) {
			return new NodeState(name, NodeState.Contact.LOST, Optional.empty(), "", Facts.of(Map.of()), Map.of(),
					Optional.empty());
		}
		Map<Probe, Answer> answers = new EnumMap<>(Probe.class);
		Stream.of(Probe.values()).forEach(probe -> answers.put(probe, new Answer(0, "")));
		answers.put(Probe.MEMBERS, answer(state, "cman_tool status", "cman_tool-status", "cman_tool-nodes"));
		answers.put(Probe.FENCING, answer(state, "fence_tool ls", "fence_tool-ls"));
		answers.put(Probe.SERVICES, answer(state, "clustat -x", "clustat-x"));
		if (name.startsWith("an-")) {
			answers.put(Probe.KERNEL, new Answer(0, Designs.read("testdata/status/1-usual/" + name + "/kernel")));
		}
		if (state.equals("reload-guests-changed") && name.equals("an-node01")) {
			answers.put(Probe.GUESTS, new Answer(0, "vm1.pid\nvm2.pid"));
		}
		return new NodeState(name, NodeState.Contact.ANSWERS, Optional.empty(), "", Facts.of(answers), Map.of(),
				Optional.empty());
	}

	/** Each node's recording: = is the one before, and - a dead node. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			an-clusterA | healthy =                                   | YES     | ''              |
			an-clusterA | cman-stopped =                              | NO      | not-running     | NOT_MEMBER
			an-clusterA | guests-disabled =                           | UNKNOWN | nothing-runs    | GUEST_OFF
			an-clusterA | frozen =                                    | NO      | frozen          |
			an-clusterA | hang-fenced-by-ipmi -                       | NO      | last-node       |
			an-clusterA | fencing-stuck -                             | NO      | not-fenced-yet  | LOST
			an-clusterA | lone-start-waiting -                        | NO      | not-running     | NOT_RUNNING
			an-clusterA | node-left-cleanly cman-stopped              | NO      | last-node       | NOT_MEMBER
			an-clusterA | rgmanager-off-on-peer rgmanager-off-here    | NO      | no-manager      | NOT_RUNNING
			an-clusterA | peer-left-fence-domain outside-fence-domain | NO      | no-fence-domain | OUTSIDE_FENCE_DOMAIN
			an-clusterA | peer-storage-disabled =                     | NO      | storage-stopped | STOPPED
			an-clusterA | reload-guests-changed =                     | NO      | by-hand         | BY_HAND
			demo        | no-fenced-no-rgmanager =                    | NO      | not-running     | OUTSIDE_FENCE_DOMAIN
			demo        | service-failed =                            | YES     | ''              | FAILED
			demo        | version-mismatch =                          | NO      | suspended       | SUSPENDED
			demo        | - version-mismatch-then-peer-hangs          | NO      | no-quorum       | SUSPENDED
			three-nodes | three-nodes-guests-not-started = =          | UNKNOWN | nothing-runs    |
			three-nodes | three-nodes-quorum-lost - -                 | NO      | no-quorum       | NO_QUORUM
			""")
	void theAnswerOnFailoverIsRight(String name, String recordings, Reply reply, String obstacle, Concern concern) {
		PlannedCluster design = PlannedCluster.of(Designs.effective(Designs.read((name.equals("demo") ? STATES
				: "examples/") + name + ".cluster")));
		String[] states = recordings.replace("=", recordings.split(" ")[0]).split(" ");
		ClusterStatus status = new ClusterStatus(design, IntStream.range(0, states.length)
				.mapToObj(i -> node(design.nodes().get(i).name(), states[i])).toList(), Instant.EPOCH, true);
		assertEquals(obstacle, status.failover().reasons().stream().map(reason -> reason.obstacle().id()).distinct()
				.collect(Collectors.joining(" ")), recordings);
		assertEquals(reply, status.failover().reply());
		List<Concern> concerns = status.judgements().stream().map(Judgement::concern).toList();
		assertTrue(concern == null || concerns.contains(concern), concerns::toString);
		assertFalse(obstacle.equals("no-quorum") && concerns.contains(Concern.NOT_RUNNING));
		if (!states[0].equals("-") && concern != Concern.BY_HAND) {
			Set<String> listed = ResourceList.of(Map.of("clustat", answer(states[0], "clustat -x", "clustat-x").text()),
					design)
					.stream().flatMap(list -> list.resources().stream())
					.filter(resource -> resource.state() == ResourceList.State.RUNNING).map(r -> r.name() + r.nodes())
					.collect(Collectors.toSet());
			assertEquals(status.services().stream().filter(s -> s.isRunning()).map(s -> s.name() + s.nodes())
					.collect(Collectors.toSet()), listed);
		}
	}
}
