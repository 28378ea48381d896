package org.clusterwright.apply.desk;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.PlacedRow.Type;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceRow.Tone;

/**
 * A row of the grid of resources by node.
 *
 * @param placed the thing in one of its places, for its actions
 * @param cells  by the name of each node that it is on
 */
public record GridRow(PlacedRow placed, Map<String, Cell> cells, List<GridRow> children) {
	static final Cell NOT_KNOWN = Cell.of("not known", Tone.CAUTION);

	/** The text has a sign for its tone, so that color is not the only one. */
	public record Cell(String text, Tone tone) {
		public static Cell of(String state, Tone tone) {
			return new Cell(switch (tone) {
			case GOOD -> "\u2714 ";
			case IDLE -> "\u25cb ";
			case CAUTION -> "\u25b2 ";
			case BAD -> "\u2716 ";
			} + state, tone);
		}
	}

	/** The resources, in an order that does not depend on their state; then the cluster and its nodes. */
	public static List<GridRow> of(List<PlacedRow> tree) {
		Map<String, Map<String, Cell>> cells = new HashMap<>();
		tree.stream().filter(top -> top.type() == Type.NODE).forEach(node -> node.withDescendants().skip(1)
				.filter(one -> one.resource().orElseThrow().nodes().contains(node.name()))
				.forEach(one -> cells.computeIfAbsent(one.row().key(), _ -> new HashMap<>()).put(node.name(),
						cell(one))));
		Set<String> seen = new HashSet<>();
		Stream<GridRow> resources = tree.stream().flatMap(top -> top.children().stream())
				.filter(one -> seen.add(one.row().key()))
				.sorted(Comparator.comparing(GridRow::rank).thenComparing(PlacedRow::name)).map(one -> of(one, cells));
		return Stream.concat(resources, tree.stream().filter(top -> top.type() != Type.HEADING)
				.map(top -> new GridRow(top, ownCells(top, tree), List.of()))).toList();
	}

	/** A node has its state in its own column, and the cluster under each of its members. */
	private static Map<String, Cell> ownCells(PlacedRow top, List<PlacedRow> tree) {
		Map<String, Cell> cells = new HashMap<>();
		for (PlacedRow node : tree) {
			if (node.type() == Type.NODE && (node == top || top.type() == Type.CLUSTER && node.tone() != Tone.BAD)) {
				cells.put(node.name(), Cell.of(top.state(), top.tone()));
			}
		}
		return cells;
	}

	private static Cell cell(PlacedRow one) {
		if (one.resource().orElseThrow().state() == ResourceList.State.PARTLY_RUNNING
				&& one.children().stream().anyMatch(member -> member.tone() == Tone.BAD)) {
			return Cell.of("partly stopped", Tone.BAD);
		}
		return Cell.of(one.type() == Type.REPLICATED && one.tone() != Tone.BAD ? one.role() : one.state(), one.tone());
	}

	/** For a grid without a column for the state: what runs on none of the nodes has its state under each. */
	public Optional<Cell> under(String node) {
		Optional<Cell> own = Optional.ofNullable(cells.get(node));
		List<String> hosts = placed.resource().map(ResourceList.Resource::nodes).orElse(List.of());
		if (placed.resource().isEmpty() && !cells.isEmpty() || hosts.stream().anyMatch(cells::containsKey)) {
			return own;
		}
		String detail = !hosts.isEmpty() ? " on " + String.join(", ", hosts)
				: own.filter(readiness -> readiness.tone() == Tone.CAUTION).isPresent() ? ", not ready" : "";
		return Optional.of(new Cell(state().text() + detail, state().tone()));
	}

	private static int rank(PlacedRow row) {
		return row.type() == Type.FENCE_DEVICE ? 2
				: row.resource().filter(resource -> resource.is(ResourceList.Mark.CLONED)).isPresent() ? 1 : 0;
	}

	private static GridRow of(PlacedRow row, Map<String, Map<String, Cell>> cells) {
		return new GridRow(row, cells.getOrDefault(row.row().key(), Map.of()),
				row.children().stream().map(member -> of(member, cells)).toList());
	}

	public String key() {
		return placed.row().key();
	}

	/** Wherever it runs. */
	public Cell state() {
		return cells.containsValue(NOT_KNOWN) && placed.row().tone() != Tone.BAD && placed.type() != Type.CLUSTER
				? NOT_KNOWN : Cell.of(placed.row().state(), placed.row().tone());
	}

	/** Whether its members show what is wrong with it. */
	public boolean hasFailedMember() {
		return !children.isEmpty() && placed.resource().map(ResourceList.Resource::state)
				.filter(Set.of(ResourceList.State.FAILED, ResourceList.State.PARTLY_RUNNING)::contains).isPresent();
	}
}
