package org.clusterwright.tests.status;

import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Facts;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;

/** The tutorial's cluster at a moment of {@code testdata/status}. */
public final class Recorded {
	private static final Instant NOW = Instant.parse("2011-09-15T16:13:28Z");

	private Recorded() {
	}

	static Map<Probe, Answer> answers(String moment, String node) {
		String at = "testdata/status/" + moment + "/" + node + "/";
		Map<Probe, Answer> said = new EnumMap<>(Probe.class);
		Arrays.stream(Probe.values()).forEach(p -> said.put(p, new Answer(0, "")));
		said.put(Probe.MEMBERS, new Answer(0, Designs.read(at + "cman_tool-status") + Designs.read(at + "cman_tool-nodes")));
		said.put(Probe.SERVICES, new Answer(0, Designs.read(at + "clustat")));
		said.put(Probe.FENCING, new Answer(0, Designs.read(at + "fence_tool")));
		said.put(Probe.KERNEL, new Answer(0, Designs.read(at + "kernel")));
		said.put(Probe.SYSTEM, new Answer(0, "up 20\nload 0.1\n" + Designs.read(at + "disk")));
		return said;
	}

	static NodeState node(String name, Map<Probe, Answer> said) {
		return new NodeState(name, Contact.ANSWERS, Optional.empty(), "", Facts.of(said), said.keySet().stream().collect(Collectors.toMap(p -> p, p -> NOW)), Optional.of(NOW));
	}

	/** @param lost names those that do not answer */
	public static ClusterStatus status(String moment, String... lost) {
		PlannedCluster design = PlannedCluster.of(Designs.effective(Designs.tutorial()));
		return new ClusterStatus(design, design.nodes().stream().map(n -> List.of(lost).contains(n.name()) ? new NodeState(n.name(), Contact.LOST, Optional.of(Obstacle.SILENT), "no answer", Facts.of(Map.of()), Map.of(), Optional.empty())
				: node(n.name(), answers(moment, n.name()))).toList(), NOW, false);
	}
}
