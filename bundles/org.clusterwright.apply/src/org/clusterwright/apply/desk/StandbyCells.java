package org.clusterwright.apply.desk;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.RunDoubt;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.Readiness.Gap;

/** Tells the grid whether an idle node could start a resource, and where one may not run. */
public record StandbyCells(ClusterReadiness readiness, long minutes, Map<String, List<RunDoubt>> doubtsById,
		List<String> silent) {
	public static final StandbyCells NONE = new StandbyCells(ClusterReadiness.NONE, 0, Map.of(), List.of());

	/** What a node has said before it was lost does not count. */
	public static StandbyCells at(Instant now, ClusterStatus status) {
		Map<String, NodeReadiness> nodes = new HashMap<>(status.readiness().nodes());
		status.nodes().stream().filter(node -> !node.answers()).forEach(node -> nodes.remove(node.name()));
		Instant time = status.readiness().time();
		Map<String, List<RunDoubt>> doubts = new HashMap<>();
		for (RunDoubt doubt : status.doubts()) {
			doubt.ids().forEach(id -> doubts.computeIfAbsent(id, _ -> new ArrayList<>()).add(doubt));
		}
		List<String> silent = status.nodes().stream().filter(node -> !node.answers() || status.isStale(node))
				.map(NodeState::name).toList();
		if (nodes.isEmpty() || status.report().isEmpty()) {
			return new StandbyCells(ClusterReadiness.NONE, 0, doubts, silent);
		}
		return new StandbyCells(new ClusterReadiness(time, nodes), Duration.between(time, now).toMinutes(), doubts,
				silent);
	}

	public List<GridRow> fill(List<GridRow> rows) {
		return equals(NONE) ? rows : rows.stream().map(this::fill).toList();
	}

	private GridRow fill(GridRow row) {
		Map<String, GridRow.Cell> cells = new HashMap<>(row.cells());
		answers(row.placed()).forEach((node, answer) -> cells.putIfAbsent(node, cell(answer)));
		for (RunDoubt doubt : doubts(row.placed())) {
			ResourceList.Resource resource = row.placed().resource().orElseThrow();
			if (resource.state() == ResourceList.State.CHANGING && !resource.is(ResourceList.Mark.CLONED)) {
				// That says more, and claims nothing.
				continue;
			}
			cells.compute(doubt.node(), (node, cell) -> !row.cells().containsKey(node) || cell.tone() == Tone.BAD ? cell
					: GridRow.NOT_KNOWN);
		}
		for (String node : silent) {
			cells.computeIfPresent(node, (_, cell) -> cell.tone() == Tone.GOOD ? GridRow.NOT_KNOWN : cell);
		}
		return new GridRow(row.placed(), cells, fill(row.children()));
	}

	private List<RunDoubt> doubts(PlacedRow row) {
		return row.resource().map(resource -> doubtsById.get(resource.id())).orElse(List.of());
	}

	/** Green is for what runs. */
	private GridRow.Cell cell(Readiness answer) {
		String text = word(answer) + (minutes < 1 ? ", just now" : ", " + minutes + " min ago");
		if (answer.isNotReady() || answer.worstGap().filter(gap -> gap.compareTo(Gap.UNASKED) < 0).isPresent()) {
			return GridRow.Cell.of(text, Tone.CAUTION);
		}
		return new GridRow.Cell(answer.remarks().isEmpty() ? text : word(answer), Tone.IDLE);
	}

	private static String word(Readiness answer) {
		if (answer.state() != Readiness.State.NOT_CHECKED) {
			return answer.state().id().replace('-', ' ');
		}
		return switch (answer.worstGap().orElseThrow()) {
		case SILENT -> "no answer";
		case LACKS -> "incomplete";
		case EXPIRES -> "certificate";
		case STAYS -> "needs its link";
		case UNASKED -> "not checked";
		case DIFFERS -> "differs";
		};
	}

	/** The nodes' own words about a row, as sentences. */
	public List<String> notes(PlacedRow row) {
		List<String> notes = new ArrayList<>(doubts(row).stream().map(RunDoubt::why).distinct().toList());
		answers(row).forEach((node, answer) -> {
			if (answer.state() != Readiness.State.READY) {
				String state = answer.state().id().replace('-', ' ');
				notes.add("On " + node + " it is " + state + ": " + answer.words() + ".");
			}
		});
		return notes;
	}

	private Map<String, Readiness> answers(PlacedRow row) {
		Map<String, Readiness> answers = new TreeMap<>();
		row.resource().filter(_ -> row.type() != PlacedRow.Type.FENCE_DEVICE).ifPresent(resource -> readiness.nodes()
				.forEach((node, all) -> all.of(resource.id()).ifPresent(answer -> answers.put(node, answer))));
		return answers;
	}
}
