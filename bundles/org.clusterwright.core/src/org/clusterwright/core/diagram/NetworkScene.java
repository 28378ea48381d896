package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.NetworkParts.Bar;
import org.clusterwright.core.diagram.NetworkParts.Uplink;
import org.clusterwright.core.diagram.NodeParts.Cable;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.emf.ecore.EObject;

/**
 * Networks, power and fencing: the nodes in rows, guests on bridges on bonds on NICs; below each row its switches and
 * PDUs as bars, into which cables drop. A network without a switch is a bar itself, with its floating addresses. Below,
 * in words: how each node is fenced, and what is a single point of failure; those are marked in the diagram too.
 */
public final class NetworkScene {
	private static final int LEFT_OF_NODES = 3;
	private static final int BETWEEN_NODES = 3;
	private static final int BARS_APART = 3;
	private static final int BETWEEN_UPLINKS = 5;
	/** The column of the line from which floating addresses hang, and where they begin. */
	private static final int TRUNK = 1;
	private static final int FLOATING = 3;

	private final NetworkParts parts;
	private final List<Shape> shapes = new ArrayList<>();
	private final Map<EObject, Integer> barRows = new HashMap<>();
	private int right;
	private int widest;
	private int notesEnd;

	private NetworkScene(NetworkParts parts) {
		this.parts = parts;
	}

	public static Scene of(EffectiveCluster cluster) {
		return of(cluster, DiagramOptions.ALL);
	}

	public static Scene of(EffectiveCluster cluster, DiagramOptions options) {
		return new NetworkScene(new NetworkParts(cluster, options)).build();
	}

	/** The diagram on the grid, then smaller arrangements of it for {@link DiagramSpace#choose}. */
	public static List<Scene> arrangements(EffectiveCluster cluster, DiagramOptions options) {
		NetworkParts parts = new NetworkParts(cluster, options);
		return Stream.concat(Stream.of(new NetworkScene(parts).build()), CompactNetwork.all(parts).stream()).toList();
	}

	private Scene build() {
		List<NodeCard> cards = parts.nodes.stream().map(NodeCard::new).toList();
		int columns = BETWEEN_NODES + (int) cards.stream().mapToInt(NodeCard::width).average().orElse(0);
		int top = 0;
		List<List<NodeCard>> rows = Rows.wrap(cards, columns,
				NodeCard.bottom(rowsAbove(cards)) + BARS_APART * (parts.bars.size() + 1), 1);
		for (List<NodeCard> row : rows) {
			int first = shapes.size();
			int height = row(row, top == 0);
			Rows.lower(shapes.subList(first, shapes.size()), top);
			top += height + 1;
		}
		int end = top - 1;
		for (NetworkParts.Notes notes : parts.notes) {
			// Below wrapped rows there is room for the lists side by side.
			end = rows.size() > 1 ? Math.max(end, notes(notes, notesEnd == 0 ? 0 : notesEnd + BETWEEN_NODES, top))
					: notes(notes, 0, end + 1);
		}
		return new Scene(parts.title, Math.max(widest, notesEnd) * Grid.COLUMN, end * Grid.ROW, true, shapes);
	}

	private static int rowsAbove(List<NodeCard> cards) {
		return cards.stream().mapToInt(NodeCard::rowsAbove).max().orElse(0);
	}

	/**
	 * The first row has all bars, their floating addresses and the links between them; later ones repeat the bars that
	 * they use. Returns the height in grid rows.
	 */
	private int row(List<NodeCard> cards, boolean isFirst) {
		int start = shapes.size();
		int above = rowsAbove(cards);
		right = parts.bars.stream().mapToInt(bar -> bar.floating().stream().mapToInt(Labeled::columns)
				.reduce(bar.box().columns(), Math::max) + LEFT_OF_NODES).max().orElse(0);
		List<NodeCard.Drop> drops = new ArrayList<>();
		for (NodeCard card : cards) {
			NodeCard.Placed placed = card.place(right, above);
			shapes.addAll(placed.shapes());
			drops.addAll(placed.drops());
			right += card.width() + BETWEEN_NODES;
		}
		List<Bar> bars = parts.bars.stream()
				.filter(bar -> isFirst || drops.stream().anyMatch(drop -> drop.cable().bar() == bar.element()))
				.toList();
		barRows.clear();
		int row = NodeCard.bottom(above);
		for (Bar bar : bars) {
			row += BARS_APART;
			barRows.put(bar.element(), row);
			row = isFirst ? floating(bar, row) : row;
		}
		drops.stream().filter(drop -> barRows.containsKey(drop.cable().bar())).forEach(this::plug);
		if (isFirst) {
			parts.uplinks.forEach(this::uplink);
		}
		shapes.addAll(start, bars.stream().map(bar -> bar.box().onGrid(0, barRows.get(bar.element()), right)).toList());
		widest = Math.max(widest, right);
		return row + BARS_APART - 1;
	}

	/** Below the bar's label, where no cable passes. Returns the last row. */
	private int floating(Bar bar, int barRow) {
		int row = barRow;
		for (Labeled address : bar.floating()) {
			row += 2;
			shapes.add(new Link(List.of(Grid.middle(TRUNK, barRow), Grid.middle(TRUNK, row),
					Grid.middle(FLOATING, row)), LinkKind.PART, address.element(), List.of()));
			shapes.add(address.onGrid(FLOATING, row));
		}
		return row;
	}

	/** Returns the row behind. */
	private int notes(NetworkParts.Notes notes, int left, int top) {
		note(notes.heading(), left, top);
		int cells = notes.rows().stream().mapToInt(List::size).max().orElse(0);
		int[] columns = new int[cells + 1];
		for (int i = 0; i < cells; i++) {
			int cell = i;
			columns[i + 1] = columns[i] + notes.rows().stream().filter(row -> row.size() > cell)
					.mapToInt(row -> row.get(cell).columns()).max().orElse(0);
		}
		int row = top + 1;
		for (List<Labeled> line : notes.rows()) {
			for (int i = 0; i < line.size(); i++) {
				note(line.get(i), left + columns[i], row);
			}
			row++;
		}
		return row;
	}

	private void note(Labeled note, int column, int row) {
		int width = note.columns() - (note.mark() == Mark.SINGLE_POINT ? 0 : 2);
		notesEnd = Math.max(notesEnd, column + width);
		shapes.add(note.area(column, row, width, 1));
	}

	/** A cable from a box of a node into its bar, with the number of the port or outlet there. */
	private void plug(NodeCard.Drop drop) {
		Cable cable = drop.cable();
		int row = barRows.get(cable.bar());
		shapes.add(new Link(List.of(Grid.middle(drop.column(), drop.row()), Grid.middle(drop.column(), row)),
				cable.kind(), cable.plug().element(), cable.tip()));
		socket(cable.plug(), drop.column(), row);
	}

	private void socket(Labeled plug, int column, int row) {
		shapes.add(plug.onGrid(column - (length(plug) - 1) / 2, row, length(plug)));
	}

	private static int length(Labeled plug) {
		return plug.columns() - Grid.AROUND;
	}

	/** A line between two bars, right of all nodes. */
	private void uplink(Uplink uplink) {
		int longest = Math.max(length(uplink.here()), length(uplink.there()));
		int column = right + Math.max(1, (longest - 1) / 2);
		right += Math.max(BETWEEN_UPLINKS, longest + 1);
		int from = barRows.get(uplink.from());
		int to = barRows.get(uplink.to());
		shapes.add(new Link(List.of(Grid.middle(column, from), Grid.middle(column, to)), uplink.kind(),
				Optional.of(uplink.from()), List.of(uplink.tip())));
		socket(uplink.here(), column, from);
		socket(uplink.there(), column, to);
	}
}
