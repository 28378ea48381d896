package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;

/**
 * What starts after what, what runs with what, and where. On Pacemaker it shows the finished CIB; on rgmanager, the
 * start order of the services.
 */
public final class ConstraintScene {
	private static final int MOST_PAIRS = 20_000;
	private static final int GAP = 32;
	private static final int HEADING = 24;
	/** Up to this height, blocks stay below each other. */
	private static final int LEAST_HEIGHT = 760;
	private static final int LEAST_WIDTH = 640;
	/** The area that a resource takes with its arrows, divided by the aspect ratio that a screen has. */
	private static final int AREA_OF_ROW = 14_000;
	private static final int LETTER = 7;
	private static final List<String> KEY = List.of(
			"The resource at an arrow's head starts after, or runs with, the one at its tail.",
			"Dashed is optional. A group starts from top to bottom.");
	private static final List<String> SERVICES_KEY = List.of(
			"This stack has no constraints. A service's resources run on one node and start from top to bottom.",
			"An arrow points at a service that depends on another.");

	/** What a small window has room for. */
	private static final int LOW_HEIGHT = 420;
	/** More cards do not fit a window in any arrangement. */
	private static final int MOST_REARRANGED = 60;

	/** Where the resources go that are tied to no other. */
	private enum Singles {
		BELOW, BESIDE, IN_SHORTEST_COLUMN
	}

	private record Column(int left, int right, int bottom) {
	}

	private final List<Shape> shapes = new ArrayList<>();
	private int width;
	private int height;

	private ConstraintScene() {
	}

	/** Why there is no diagram. Sets are drawn pair by pair. */
	public static Optional<String> obstacle(EffectiveCluster cluster) {
		return Stacks.resources(cluster).map(graph -> graph.orderings().size() + graph.colocations().size())
				.filter(pairs -> pairs > MOST_PAIRS).map(pairs -> "The constraints tie " + pairs
						+ " pairs of resources, and a diagram shows at most " + MOST_PAIRS);
	}

	/** In the shape of a page. */
	public static Scene of(EffectiveCluster cluster, DiagramOptions options) {
		return draw(cluster, options, cards(cluster, options), Integer.MAX_VALUE, Singles.BELOW);
	}

	/** That of {@link #of}, then lower and wider ones, for {@link DiagramSpace#choose}. */
	public static List<Scene> arrangements(EffectiveCluster cluster, DiagramOptions options) {
		List<ConstraintCard> cards = cards(cluster, options);
		List<Scene> scenes = new ArrayList<>(List.of(draw(cluster, options, cards, Integer.MAX_VALUE, Singles.BELOW)));
		if (cards.size() <= MOST_REARRANGED && scenes.getFirst().height() > LOW_HEIGHT) {
			scenes.add(draw(cluster, options, cards, Integer.MAX_VALUE, Singles.BESIDE));
			scenes.add(draw(cluster, options, cards, LOW_HEIGHT, Singles.BELOW));
			scenes.add(draw(cluster, options, cards, LOW_HEIGHT, Singles.IN_SHORTEST_COLUMN));
		}
		return scenes.stream().distinct().toList();
	}

	private static List<ConstraintCard> cards(EffectiveCluster cluster, DiagramOptions options) {
		Optional<ResourceGraph> cib = Stacks.resources(cluster);
		List<EffectiveNode> shown = options.nodes(cluster);
		Set<String> hidden = cluster.nodes().stream().filter(node -> !shown.contains(node))
				.map(node -> node.uname().value()).collect(Collectors.toSet());
		return obstacle(cluster).isPresent() ? List.of() : cib
				.map(graph -> CibCards.of(graph, options, hidden))
				.orElseGet(() -> ServiceCards.of(cluster, options));
	}

	private static Scene draw(EffectiveCluster cluster, DiagramOptions options, List<ConstraintCard> cards,
			int columnHeight, Singles singles) {
		ConstraintScene scene = new ConstraintScene();
		scene.arrange(cards, columnHeight, singles);
		if (cards.isEmpty()) {
			scene.note(List.of(obstacle(cluster).orElse("No resources")), 0, 0);
		} else if (options.shows(Layer.NOTES)) {
			scene.note(Stacks.resources(cluster).isPresent() ? KEY : SERVICES_KEY, 0, scene.height + HEADING);
		}
		return new Scene(ConstraintText.TITLE + cluster.name().value(), scene.width, scene.height, false, scene.shapes);
	}

	/** The first tag of the arrow that passes within {@code reach} of a point, in the units of the scene. */
	public static Optional<Box> tagNear(Scene scene, int x, int y, int reach) {
		List<Shape> all = scene.shapes();
		// Arrows share their first stretch, so the one that ends nearest is meant.
		return IntStream.range(1, all.size()).filter(i -> all.get(i) instanceof Box tag && tag.isTag()
				&& all.get(i - 1) instanceof Link link && passes(link, x, y, reach)).mapToObj(i -> (Box) all.get(i))
				.min(Comparator.comparingDouble(tag -> Math.abs(tag.y() + tag.height() - y)));
	}

	public static boolean passes(Link link, int x, int y, int reach) {
		return IntStream.range(1, link.points().size()).anyMatch(i -> {
			Point from = link.points().get(i - 1);
			Point to = link.points().get(i);
			return x >= Math.min(from.x(), to.x()) - reach && x <= Math.max(from.x(), to.x()) + reach
					&& y >= Math.min(from.y(), to.y()) - reach && y <= Math.max(from.y(), to.y()) + reach;
		});
	}

	private void arrange(List<ConstraintCard> cards, int columnHeight, Singles singles) {
		int rows = cards.stream().mapToInt(card -> card.rows.size()).sum();
		int tallest = Math.max(LEAST_HEIGHT, (int) Math.sqrt((double) rows * AREA_OF_ROW));
		List<CardBlock> connected = new ArrayList<>();
		List<CardBlock> single = new ArrayList<>();
		for (List<ConstraintCard> group : CardOrder.connected(cards,
				card -> card.arrows.stream().map(arrow -> arrow.from().card()).toList())) {
			(group.size() > 1 ? connected : single).add(new CardBlock(group, tallest));
		}
		List<Column> columns = inColumns(connected, Math.min(tallest, columnHeight));
		if (connected.isEmpty()) {
			inRows(single, 0, 0, Math.max(LEAST_WIDTH, rows > 20 ? tallest * 3 / 2 : 0));
		} else if (!single.isEmpty()) {
			Column above = above(single, columns, singles);
			int top = above.bottom() == 0 ? 0 : above.bottom() + HEADING;
			note(List.of("Not ordered or colocated"), above.left(), top);
			inRows(single, above.left(), top + HEADING, above.right());
		}
	}

	/** What the single resources go below. */
	private Column above(List<CardBlock> blocks, List<Column> columns, Singles singles) {
		if (singles == Singles.BESIDE) {
			return new Column(width + 2 * GAP, width + 2 * GAP + LEAST_WIDTH * 3 / 4, 0);
		}
		Column shortest = Collections.min(columns, Comparator.comparingInt(Column::bottom));
		if (singles == Singles.IN_SHORTEST_COLUMN
				&& blocks.stream().allMatch(block -> shortest.left() + widthOf(block) <= shortest.right())) {
			return shortest;
		}
		return new Column(0, Math.max(width, LEAST_WIDTH), height);
	}

	private static int widthOf(CardBlock block) {
		return block.draw(new ArrayList<>(), 0, 0);
	}

	private List<Column> inColumns(List<CardBlock> blocks, int tallest) {
		List<Column> columns = new ArrayList<>();
		int x = 0;
		int y = 0;
		for (CardBlock block : blocks) {
			if (y > 0 && y + block.height() > tallest) {
				columns.add(new Column(x, width, y - GAP));
				x = width + 2 * GAP;
				y = 0;
			}
			width = Math.max(width, x + block.draw(shapes, x, y));
			height = Math.max(height, y + block.height());
			y += block.height() + GAP;
		}
		columns.add(new Column(x, width, y - GAP));
		return columns;
	}

	private void inRows(List<CardBlock> blocks, int left, int top, int right) {
		int x = left;
		int y = top;
		int bottom = top;
		for (CardBlock block : blocks) {
			if (x > left && x + widthOf(block) > right) {
				x = left;
				y = bottom + GAP / 2;
			}
			x += block.draw(shapes, x, y);
			width = Math.max(width, x);
			bottom = Math.max(bottom, y + block.height());
			x += GAP / 2;
		}
		height = Math.max(height, bottom);
	}

	private void note(List<String> lines, int left, int top) {
		int length = LETTER * lines.stream().mapToInt(String::length).max().orElseThrow();
		Box note = new Box(left, top, lines.size() > 1 ? length * 6 / 7 : length + GAP,
				Math.max(HEADING, ShapeStyle.LINE_HEIGHT * lines.size()), Kind.NOTE, lines, Mark.NONE, Optional.empty(),
				List.of());
		shapes.add(note);
		width = Math.max(width, left + note.width());
		height = Math.max(height, top + note.height());
	}
}
