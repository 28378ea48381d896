package org.clusterwright.tests.status;

import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Facts;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Assertions;

/** The NFS cluster on virtual machines, at a moment of {@code testdata/machines/recorded/nfs-debian12}. */
public final class RecordedMachines {
	private static final Instant NOW = Instant.parse("2011-09-15T16:13:28Z");
	static final PlannedCluster NFS = PlannedCluster
			.of(Designs.effective(Designs.read("testdata/machines/nfs.cluster")));

	final Map<String, Map<Probe, Answer>> answers = new LinkedHashMap<>();

	/** Nodes that are not named do not answer. */
	public RecordedMachines(String scenario, String moment, String... nodes) {
		for (String node : nodes) {
			String at = "testdata/machines/recorded/nfs-debian12/" + scenario + "/" + node + "-" + moment + "-";
			Map<Probe, Answer> said = new EnumMap<>(Probe.class);
			Arrays.stream(Probe.values()).forEach(probe -> said.put(probe, new Answer(0, "")));
			said.put(Probe.MEMBERS, new Answer(0, Designs.read(at + "quorum.txt")));
			said.put(Probe.SERVICES, new Answer(0, Designs.read(at + "crm_mon.xml")));
			said.put(Probe.KERNEL, new Answer(0, Designs.read(at + "kernel.txt")));
			if (said.get(Probe.KERNEL).text().contains("version: 9.")) {
				said.put(Probe.DRBD, new Answer(0, Designs.read(at + "drbd.txt")));
			}
			answers.put(node, said);
		}
	}

	/** A practice cluster at a moment of {@code testdata/status/troubles}. */
	static RecordedMachines inTrouble(String moment, String... nodes) {
		RecordedMachines machines = new RecordedMachines("", "");
		for (String node : nodes) {
			Map<Probe, Answer> said = new EnumMap<>(Probe.class);
			Arrays.stream(Probe.values()).forEach(probe -> said.put(probe, new Answer(0, "")));
			for (Probe probe : List.of(Probe.MEMBERS, Probe.SERVICES, Probe.KERNEL, Probe.FAILOVER)) {
				said.put(probe, new Answer(0, Designs.read("testdata/status/troubles/" + moment + "/" + node + "-"
						+ probe.name().toLowerCase(Locale.ROOT) + ".txt")));
			}
			machines.answers.put(node, said);
		}
		return machines;
	}

	/** On all nodes that say it. */
	public RecordedMachines change(Probe probe, String pattern, String replacement) {
		Map<String, Map<Probe, Answer>> before = new LinkedHashMap<>();
		answers.forEach((node, said) -> before.put(node, Map.copyOf(said)));
		answers.values().forEach(
				said -> said.put(probe, new Answer(0, said.get(probe).text().replaceAll(pattern, replacement))));
		Assertions.assertNotEquals(before, answers, pattern);
		return this;
	}

	/** What all nodes say about the lock, the marks and the journal. */
	public RecordedMachines applying(String report) {
		answers.values().forEach(said -> said.put(Probe.APPLY, new Answer(0, report)));
		return this;
	}

	/** Takes a node's corosync away. */
	public RecordedMachines stopped(String node) {
		answers.get(node).put(Probe.MEMBERS, new Answer(1, "Cannot initialize CMAP service"));
		return this;
	}

	/** Adds a node that has only just started corosync, and sees nobody. */
	public RecordedMachines booting(String node) {
		answers.put(node, Map.of(Probe.MEMBERS, new Answer(0, """
				Quorum provider:  corosync_votequorum
				Quorate:          No
				    Nodeid      Votes Name
				         1          1 %s.example.com (local)
				""".formatted(node))));
		return this;
	}

	public ClusterStatus status() {
		return status(NFS);
	}

	ClusterStatus status(PlannedCluster design) {
		return new ClusterStatus(design, design.nodes().stream().map(PlannedCluster.Node::name)
				.map(node -> answers.containsKey(node) ? Recorded.node(node, answers.get(node))
						: new NodeState(node, Contact.LOST, Optional.of(Obstacle.SILENT), "no answer",
								Facts.of(Map.of()), Map.of(), Optional.empty()))
				.toList(), NOW, false);
	}
}
