package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dropping, cutting off or failing one answer never makes a cluster look better. */
class DamagedAnswersTest {
	private static final long SEED = Long.getLong("seed", 1);
	private static final int CUTS = 8;
	private static final PlannedCluster TUTORIAL = PlannedCluster.of(Designs.effective(Designs.tutorial()));

	private static boolean isFine(ClusterStatus status) {
		return status.judgements().isEmpty() && status.isCertain() && status.failover().reply() != Reply.NO;
	}

	/** Empty stands for an answer that never comes. */
	private static List<Optional<Answer>> damaged(String text, Random random) {
		List<Optional<Answer>> all = new ArrayList<>(List.of(Optional.empty(), Optional.of(new Answer(0, ""))));
		for (int code : List.of(1, 126, 127)) {
			all.add(Optional.of(new Answer(code, "it has failed")));
		}
		for (int i = 0; i < CUTS && !text.isEmpty(); i++) {
			// Half of the cuts are near the start, where DRBD is among the kernel's files.
			int length = random.nextInt(i % 2 == 0 ? text.length() : Math.min(300, text.length()));
			all.add(Optional.of(new Answer(random.nextInt(4) == 0 ? 137 : 0,
					text.substring(0, random.nextBoolean() ? length : text.lastIndexOf('\n', length) + 1))));
		}
		return all;
	}

	private static void check(RecordedMachines machines, PlannedCluster design) {
		Random random = new Random(SEED);
		ClusterStatus whole = machines.status(design);
		machines.answers.forEach((node, said) -> new EnumMap<>(said).forEach((probe, answer) -> {
			for (Optional<Answer> damage : damaged(answer.text(), random)) {
				Map<Probe, Answer> changed = new EnumMap<>(said);
				changed.compute(probe, (_, _) -> damage.orElse(null));
				ClusterStatus status = new ClusterStatus(design, whole.nodes().stream()
						.map(own -> own.name().equals(node) ? Recorded.node(node, changed) : own).toList(),
						whole.time(), false);
				String what = "seed " + SEED + ", " + probe + " of " + node + ": " + damage;
				assertFalse(isFine(status) && !isFine(whole), what);
				assertFalse(status.failover().reply() == Reply.YES && whole.failover().reply() != Reply.YES, what);
			}
		}));
	}

	/** The recordings have no simulation, without which nothing is ever yes. In this one the peer takes over. */
	private static RecordedMachines simulated(String scenario, String moment, String... nodes) {
		RecordedMachines machines = new RecordedMachines(scenario, moment, nodes);
		machines.answers.forEach((node, said) -> {
			String before = said.get(Probe.SERVICES).text().replaceFirst("(?s).*(<resources>.*</resources>).*", "$1");
			String after = before.replace("name=\"" + node, node.equals("node1") ? "name=\"node2" : "name=\"node1");
			said.put(Probe.FAILOVER, new Answer(0,
					String.join("\n==\n", "", before, after, "\n<cib><configuration><resources><primitive "
							+ "id=\"pdu1\" class=\"stonith\" type=\"fence_apc\"/></resources></configuration></cib>")));
		});
		return machines;
	}

	private static RecordedMachines healthy() {
		RecordedMachines machines = simulated("move", "end", "node1", "node2");
		assertEquals(Reply.YES, machines.status().failover().reply());
		assertTrue(isFine(machines.status()), machines.status().judgements().toString());
		return machines;
	}

	@ParameterizedTest
	@CsvSource({"cut-replication, cut, node1 node2", "switch, broken, node1 node2", "hang, broken, node2",
			"standby, broken, node1 node2"})
	void recordedFaultsStay(String scenario, String moment, String nodes) {
		check(simulated(scenario, moment, nodes.split(" ")), RecordedMachines.NFS);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			KERNEL   | (Primary/Secondary ds:UpToDate/)UpToDate | $1Outdated
			SERVICES | stonith-enabled="true"                   | stonith-enabled="false"
			SERVICES | <bans> | $0<ban id="b" resource="pdu1" node="node2.example.com" weight="-1000000"/>
			MEMBERS  | Quorum: +1                               | Quorum: 2
			""")
	void aSingleFaultStays(Probe probe, String pattern, String replacement) {
		RecordedMachines machines = healthy().change(probe, pattern, replacement);
		assertEquals(Reply.NO, machines.status().failover().reply());
		check(machines, RecordedMachines.NFS);
	}

	@ParameterizedTest
	@CsvSource({"2-fencing, an-node01", "4-back, an-node01 an-node02"})
	void faultsOfCmanStay(String moment, String nodes) {
		RecordedMachines machines = new RecordedMachines("", "");
		Stream.of(nodes.split(" ")).forEach(node -> machines.answers.put(node, Recorded.answers(moment, node)));
		check(machines, TUTORIAL);
	}

	/** These have no last line, but probe.sh sends an answer whole and with its exit code. */
	@ParameterizedTest
	@CsvSource({"GUESTS", "SYSTEM", "DRBD", "ALERTS", "APPLY"})
	void aMissingOrFailedAnswerIsNotFine(Probe probe) {
		RecordedMachines machines = healthy();
		machines.answers.get("node1").put(probe, new Answer(1, "it has failed"));
		assertEquals(List.of(Concern.UNREADABLE), concerns(machines.status()));
		machines.answers.get("node1").remove(probe);
		assertFalse(isFine(machines.status()));
	}

	@Test
	void withoutPermissionMembershipIsUnknown() {
		RecordedMachines machines = healthy();
		machines.answers.values().forEach(said -> Stream.of(Probe.MEMBERS, Probe.SERVICES, Probe.FAILOVER)
				.forEach(probe -> said.put(probe, new Answer(126, "Cannot initialize CMAP service"))));
		ClusterStatus status = machines.status();
		assertEquals("membership is unknown for node1 and node2", status.summary());
		assertEquals(List.of(Concern.UNREADABLE), concerns(status));
		assertEquals(Reply.UNKNOWN, status.failover().reply());
	}

	private static List<Concern> concerns(ClusterStatus status) {
		return status.judgements().stream().map(Judgement::concern).distinct().toList();
	}
}
