package org.clusterwright.core.diagram;

import java.util.ArrayList;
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

	public static Scene of(EffectiveCluster cluster, DiagramOptions options) {
		Optional<String> obstacle = obstacle(cluster);
		Optional<ResourceGraph> cib = Stacks.resources(cluster);
		List<EffectiveNode> shown = options.nodes(cluster);
		Set<String> hidden = cluster.nodes().stream().filter(node -> !shown.contains(node))
				.map(node -> node.uname().value()).collect(Collectors.toSet());
		List<ConstraintCard> cards = obstacle.isPresent() ? List.of() : cib
				.map(graph -> CibCards.of(graph, options, hidden))
				.orElseGet(() -> ServiceCards.of(cluster, options));
		ConstraintScene scene = new ConstraintScene();
		scene.arrange(cards);
		if (cards.isEmpty()) {
			scene.note(List.of(obstacle.orElse("No resources")));
		} else if (options.shows(Layer.NOTES)) {
			scene.note(cib.isPresent() ? KEY : SERVICES_KEY);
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

	private static boolean passes(Link link, int x, int y, int reach) {
		return IntStream.range(1, link.points().size()).anyMatch(i -> {
			Point from = link.points().get(i - 1);
			Point to = link.points().get(i);
			return x >= Math.min(from.x(), to.x()) - reach && x <= Math.max(from.x(), to.x()) + reach
					&& y >= Math.min(from.y(), to.y()) - reach && y <= Math.max(from.y(), to.y()) + reach;
		});
	}

	private void arrange(List<ConstraintCard> cards) {
		int rows = cards.stream().mapToInt(card -> card.rows.size()).sum();
		int tallest = Math.max(LEAST_HEIGHT, (int) Math.sqrt((double) rows * AREA_OF_ROW));
		List<CardBlock> connected = new ArrayList<>();
		List<CardBlock> single = new ArrayList<>();
		for (List<ConstraintCard> group : CardOrder.connected(cards,
				card -> card.arrows.stream().map(arrow -> arrow.from().card()).toList())) {
			(group.size() > 1 ? connected : single).add(new CardBlock(group, tallest));
		}
		inColumns(connected, tallest);
		if (!connected.isEmpty() && !single.isEmpty()) {
			note(List.of("Not ordered or colocated"));
			height -= GAP;
		}
		inRows(single, Math.max(Math.max(width, LEAST_WIDTH), connected.isEmpty() && rows > 20 ? tallest * 3 / 2 : 0));
	}

	private void inColumns(List<CardBlock> blocks, int tallest) {
		int x = 0;
		int y = 0;
		for (CardBlock block : blocks) {
			if (y > 0 && y + block.height() > tallest) {
				x = width + 2 * GAP;
				y = 0;
			}
			width = Math.max(width, x + block.draw(shapes, x, y));
			height = Math.max(height, y + block.height());
			y += block.height() + GAP;
		}
	}

	private void inRows(List<CardBlock> blocks, int widest) {
		int x = 0;
		int y = shapes.isEmpty() ? 0 : height + GAP;
		for (CardBlock block : blocks) {
			if (x > 0 && x + block.draw(new ArrayList<>(), 0, 0) > widest) {
				x = 0;
				y = height + GAP / 2;
			}
			x += block.draw(shapes, x, y);
			width = Math.max(width, x);
			height = Math.max(height, y + block.height());
			x += GAP / 2;
		}
	}

	private void note(List<String> lines) {
		int top = shapes.isEmpty() ? 0 : height + HEADING;
		int length = LETTER * lines.stream().mapToInt(String::length).max().orElseThrow();
		Box note = new Box(0, top, lines.size() > 1 ? length * 6 / 7 : length + GAP,
				Math.max(HEADING, ShapeStyle.LINE_HEIGHT * lines.size()), Kind.NOTE, lines, Mark.NONE, Optional.empty(),
				List.of());
		shapes.add(note);
		width = Math.max(width, note.width());
		height = top + note.height();
	}
}
