package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.facts.FencePaths;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.SinglePoints;
import org.eclipse.emf.ecore.EObject;

/**
 * Networks, power and fencing: the nodes in rows, guests on bridges on bonds on NICs; below each row its switches and PDUs as bars, into
 * which cables drop. Below, in words: how each node is fenced and over which switch, and what is a single point of failure; those are marked in the diagram too.
 */
public final class NetworkScene {
	private static final int LEFT_OF_NODES = 3;
	private static final int BETWEEN_NODES = 3;
	private static final int BARS_APART = 3;
	private static final int BETWEEN_UPLINKS = 5;

	private final EffectiveCluster cluster;
	private final SinglePoints points;
	private final DiagramOptions options;
	private final Optional<Section> arbiter;
	private final List<Shape> shapes = new ArrayList<>();
	private final Map<EObject, Integer> bars = new LinkedHashMap<>();
	private int right;
	private int widest;
	private int notesEnd;

	private NetworkScene(EffectiveCluster cluster, DiagramOptions options) {
		this.options = options;
		this.arbiter = cluster.daemons().section("qdevice");
		this.cluster = cluster;
		this.points = SinglePoints.of(cluster);
	}

	public static Scene of(EffectiveCluster cluster) {
		return of(cluster, DiagramOptions.ALL);
	}

	public static Scene of(EffectiveCluster cluster, DiagramOptions options) {
		return new NetworkScene(cluster, options).build();
	}

	private Scene build() {
		List<EObject> all = new ArrayList<>(Statements.all(cluster.design(), Switch.class));
		all.addAll(options.shows(Layer.POWER) ? Statements.all(cluster.design(), Pdu.class) : List.of());
		arbiter.ifPresent(all::add);
		List<NodeCard> cards = options.nodes(cluster).stream().map(n -> new NodeCard(cluster, n, points, options)).toList();
		int columns = BETWEEN_NODES + (int) cards.stream().mapToInt(NodeCard::width).average().orElse(0);
		int top = 0;
		List<List<NodeCard>> rows = Rows.wrap(cards, columns, NodeCard.bottom(rowsAbove(cards)) + BARS_APART * (all.size() + 1), 1);
		for (List<NodeCard> row : rows) {
			int first = shapes.size();
			int height = row(row, all, top == 0);
			Rows.lower(shapes.subList(first, shapes.size()), top);
			top += height + 1;
		}
		int end = top;
		if (options.shows(Layer.NOTES)) {
			end = paths(top);
			// Below wrapped rows there is room for both lists side by side.
			end = rows.size() > 1 ? Math.max(end, singlePoints(notesEnd + BETWEEN_NODES, top)) : singlePoints(0, end == top ? top : end + 1);
		}
		return new Scene("Network and fencing of " + cluster.name().value(), Math.max(widest, notesEnd) * Grid.COLUMN, (end == top ? top - 1 : end) * Grid.ROW, true, shapes);
	}

	private static int rowsAbove(List<NodeCard> cards) {
		return cards.stream().mapToInt(NodeCard::rowsAbove).max().orElse(0);
	}

	/** The first row has all bars and the links between them; later ones repeat the bars that they use. Returns the height in grid rows. */
	private int row(List<NodeCard> cards, List<EObject> all, boolean isFirst) {
		int start = shapes.size();
		int above = rowsAbove(cards);
		int bottom = NodeCard.bottom(above);
		right = all.stream().mapToInt(bar -> Grid.widthOf(label(bar)) + LEFT_OF_NODES).max().orElse(0);
		List<NodeCard.Cable> cables = new ArrayList<>();
		for (NodeCard card : cards) {
			NodeCard.Placed placed = card.place(right, above);
			shapes.addAll(placed.shapes());
			cables.addAll(placed.cables());
			arbiter.ifPresent(q -> cables.add(new NodeCard.Cable(right + 2, bottom, q, LinkKind.PART, Optional.empty(), q, Mark.NONE, List.of("asks for a quorum vote"))));
			right += card.width() + BETWEEN_NODES;
		}
		bars.clear();
		all.stream().filter(bar -> isFirst || cables.stream().anyMatch(c -> c.bar() == bar)).forEach(bar -> bars.put(bar, bottom + BARS_APART * (bars.size() + 1)));
		cables.forEach(this::plug);
		if (isFirst) {
			Statements.all(cluster.design(), Pdu.class).stream().filter(bars::containsKey).forEach(this::control);
			Statements.all(cluster.design(), Switch.class).forEach(this::uplinks);
		}
		shapes.addAll(start, bars.keySet().stream().map(this::bar).toList());
		widest = Math.max(widest, right);
		return bottom + BARS_APART * (bars.size() + 1) - 1;
	}

	private Box bar(EObject bar) {
		Kind kind = bar instanceof Switch ? Kind.SWITCH : bar instanceof Pdu ? Kind.PDU : Kind.QUORUM_DEVICE;
		return Grid.box(0, bars.get(bar), right, kind, label(bar), points.isBar(bar) ? Mark.SINGLE_POINT : Mark.NONE, Optional.of(bar), tip(bar));
	}

	/** How each node is fenced, a line for each, the methods below each other. Returns the row behind. */
	private int paths(int from) {
		FencePaths paths = new FencePaths(cluster);
		Map<EffectiveNode, List<String>> fenced = new LinkedHashMap<>();
		options.nodes(cluster).forEach(n -> fenced.put(n, paths.of(n)));
		if (fenced.values().stream().allMatch(List::isEmpty)) {
			return from;
		}
		int row = from;
		note(0, row++, "Fence paths", Optional.empty(), Mark.NONE);
		int names = fenced.keySet().stream().mapToInt(n -> Grid.widthOf(n.name().value())).max().orElse(0);
		int methods = fenced.values().stream().mapToInt(List::size).max().orElse(0);
		List<Integer> columns = new ArrayList<>(List.of(names));
		for (int i = 0; i < methods; i++) {
			int method = i;
			columns.add(columns.get(i) + fenced.values().stream().filter(p -> p.size() > method).mapToInt(p -> Grid.widthOf(p.get(method))).max().orElse(0));
		}
		for (Map.Entry<EffectiveNode, List<String>> node : fenced.entrySet()) {
			Optional<EObject> element = Optional.of(node.getKey().design());
			note(0, row, node.getKey().name().value(), element, Mark.NONE);
			for (int i = 0; i < node.getValue().size(); i++) {
				note(columns.get(i), row, node.getValue().get(i), Optional.of(cluster.fencing().methods(node.getKey()).get(i).design()), Mark.NONE);
			}
			if (node.getValue().isEmpty()) {
				note(names, row, "no fence method", element, Mark.SINGLE_POINT);
			}
			row++;
		}
		return row;
	}

	private int singlePoints(int column, int from) {
		Map<String, EObject> sentences = points.sentences();
		if (sentences.isEmpty()) {
			return from;
		}
		int row = from;
		note(column, row++, "Single points of failure", Optional.empty(), Mark.NONE);
		for (Map.Entry<String, EObject> sentence : sentences.entrySet()) {
			note(column, row++, sentence.getKey(), Optional.of(sentence.getValue()), Mark.SINGLE_POINT);
		}
		return row;
	}

	private void note(int column, int row, String text, Optional<EObject> element, Mark mark) {
		int width = Grid.widthOf(text) - (mark == Mark.SINGLE_POINT ? 0 : 2);
		notesEnd = Math.max(notesEnd, column + width);
		shapes.add(Grid.area(column, row, width, 1, Kind.NOTE, List.of(text), mark, element, List.of()));
	}

	/** A cable from a box of a node into its bar, with the number of the port or outlet there. */
	private void plug(NodeCard.Cable cable) {
		Integer row = bars.get(cable.bar());
		if (row != null) {
			shapes.add(new Link(List.of(Grid.middle(cable.column(), cable.row()), Grid.middle(cable.column(), row)), cable.kind(), Optional.of(cable.element()), cable.tip()));
			socket(cable.column(), row, cable.port(), cable.element(), cable.mark());
		}
	}

	private void socket(int column, int row, Optional<String> port, EObject element, Mark mark) {
		String text = port.orElse("o");
		int length = length(text);
		shapes.add(Grid.box(column - (length - 1) / 2, row, length, Kind.PLUG, text, mark, Optional.of(element), List.of(port.map(p -> "port " + p).orElse(element instanceof Section ? "quorum vote" : "port not specified"))));
	}

	private static int length(String text) {
		return text.codePointCount(0, text.length());
	}

	/** By which switch a PDU is told to cut power. */
	private void control(Pdu pdu) {
		if (pdu.getSwitch() != null && bars.containsKey(pdu.getSwitch())) {
			beside(pdu, pdu.getSwitch(), LinkKind.FENCE, Optional.of("net"), Optional.ofNullable(pdu.getSwitchPort()), pdu.getName() + " is reached through " + pdu.getSwitch().getName());
		}
	}

	private void uplinks(Switch from) {
		if (from.getStackedWith() != null && bars.containsKey(from.getStackedWith())) {
			beside(from, from.getStackedWith(), LinkKind.CABLE, Optional.of("stack"), Optional.of("stack"), from.getName() + " is stacked with " + from.getStackedWith().getName() + ": they fail as one");
		}
		for (SwitchPort port : Statements.all(from, SwitchPort.class)) {
			if (port.getPeer() != null && bars.containsKey(port.getPeer())) {
				beside(from, port.getPeer(), LinkKind.CABLE, Optional.ofNullable(port.getName()), Optional.empty(), "uplink of " + from.getName() + " to " + port.getPeer().getName());
			}
		}
	}

	/** A line between two bars, right of all nodes. */
	private void beside(EObject from, EObject to, LinkKind kind, Optional<String> here, Optional<String> there, String tip) {
		int longest = Math.max(here.map(NetworkScene::length).orElse(1), there.map(NetworkScene::length).orElse(1));
		int column = right + Math.max(1, (longest - 1) / 2);
		right += Math.max(BETWEEN_UPLINKS, longest + 1);
		shapes.add(new Link(List.of(Grid.middle(column, bars.get(from)), Grid.middle(column, bars.get(to))), kind, Optional.of(from), List.of(tip)));
		socket(column, bars.get(from), here, from, Mark.NONE);
		socket(column, bars.get(to), there, from, Mark.NONE);
	}

	private static String label(EObject bar) {
		return switch (bar) {
			case Switch s -> s.getName() + (s.getAddress() == null ? "" : " " + s.getAddress());
			case Pdu p -> p.getName() + (p.getAddress() == null ? "" : " " + p.getAddress());
			case Section q -> "qnetd" + Settings.text(q, "host").map(Effective::value).filter(host -> !host.equals("qnetd")).map(host -> " " + host).orElse("");
			default -> throw new IllegalStateException("no bar: " + bar.eClass().getName());
		};
	}

	private List<String> tip(EObject bar) {
		String what = bar instanceof Switch ? "switch" : bar instanceof Pdu ? "PDU" : "quorum device: a host outside the cluster that breaks ties";
		List<String> agents = cluster.fencing().devices().stream().filter(d -> bar instanceof Pdu && Objects.equals(d.design().getPdu(), bar)).map(d -> "fence device " + d.name().value() + " (" + d.agent().value() + ")")
				.toList();
		List<String> tip = new ArrayList<>(List.of(what));
		tip.addAll(agents);
		if (points.isBar(bar)) {
			tip.add("single point of failure");
			points.sentences().entrySet().stream().filter(s -> s.getValue() == bar).forEach(s -> tip.add(s.getKey()));
		}
		return tip;
	}
}
