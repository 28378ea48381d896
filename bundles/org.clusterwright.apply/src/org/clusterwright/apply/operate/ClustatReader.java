package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.Clustat;

/** The list of resources of an rgmanager cluster. */
final class ClustatReader {
	private ClustatReader() {
	}

	static Optional<ResourceList> read(String text, PlannedCluster design) {
		return Clustat.read(text).map(report -> new ResourceList(false, report.hasQuorum(), false, true,
				report.nodes().stream().map(node -> node(node, design)).toList(),
				report.groups().stream().map(group -> service(report, group, design)).toList(), List.of()));
	}

	private static Node node(Clustat.Node node, PlannedCluster design) {
		String state = !node.isMember() ? "offline" : node.hasRgmanager() ? "online" : "without rgmanager";
		return new Node(design.called(node.name()), node.name(), state, false, false, false);
	}

	private static Resource service(Clustat report, Clustat.Group group, PlannedCluster design) {
		State state = report.isOnLostNode(group) ? State.UNKNOWN : switch (group.word()) {
		case "started" -> group.flags().contains("partial") ? State.PARTLY_RUNNING : State.RUNNING;
		case "stopped", "disabled" -> State.STOPPED;
		case "failed" -> State.FAILED;
		default -> group.isChanging() ? State.CHANGING : State.UNKNOWN;
		};
		List<Mark> marks = new ArrayList<>();
		if (group.word().equals("disabled")) {
			marks.add(Mark.DISABLED);
		}
		if (group.isFrozen()) {
			marks.add(Mark.UNMANAGED);
		}
		String id = group.id();
		return new Resource(id, ResourceList.nameOf(id, design), "", state,
				group.owner().map(design::called).stream().toList(), List.of(), List.copyOf(marks),
				List.of(), List.of(), Map.of());
	}
}
