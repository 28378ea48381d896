package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.NodeParts.Cable;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.editing.facts.FencePaths;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.SinglePoints;
import org.clusterwright.model.failure.Wiring;
import org.eclipse.emf.ecore.EObject;

/** What the network diagram shows, before anything has a place. */
final class NetworkParts {
	/** A switch, PDU, quorum device or network. Only a network has floating addresses. */
	record Bar(EObject element, Labeled box, List<Labeled> floating) {
	}

	/** A line between two bars, with its plugs in them. */
	record Uplink(EObject from, EObject to, LinkKind kind, Labeled here, Labeled there, String tip) {
	}

	/** A list in words: a heading and rows of cells. */
	record Notes(Labeled heading, List<List<Labeled>> rows) {
	}

	final String title;
	final List<NodeParts> nodes;
	final List<Bar> bars = new ArrayList<>();
	final List<Uplink> uplinks = new ArrayList<>();
	final List<Notes> notes = new ArrayList<>();

	private final EffectiveCluster cluster;
	private final SinglePoints points;

	NetworkParts(EffectiveCluster cluster, DiagramOptions options) {
		this.cluster = cluster;
		this.points = SinglePoints.of(cluster);
		title = "Network and fencing of " + cluster.name().value();
		nodes = options.nodes(cluster).stream().map(node -> new NodeParts(cluster, node, points, options)).toList();
		List<FloatingAddress> floating = FloatingAddress.all(cluster);
		List<Switch> switches = Statements.all(cluster.design(), Switch.class);
		List<Pdu> pdus = options.shows(Layer.POWER) ? Wiring.of(cluster).pdus() : List.of();
		switches.forEach(s -> addBar(Kind.SWITCH, s, withAddress(s.getName(), s.getAddress()), List.of("switch")));
		Set<EObject> reached = nodes.stream().flatMap(NodeParts::nicCables).map(Cable::bar).collect(Collectors.toSet());
		cluster.networks().all().stream().filter(network -> switches.isEmpty() || reached.contains(network.design()))
				.forEach(network -> addNetwork(network, floating));
		pdus.forEach(this::addPdu);
		cluster.daemons().section("qdevice").ifPresent(this::addQuorumDevice);
		pdus.forEach(this::addControl);
		switches.forEach(this::addUplinks);
		if (options.shows(Layer.NOTES)) {
			addNotes("Floating addresses", floating.stream()
					.filter(address -> address.network().filter(network -> hasBar(network.design())).isEmpty())
					.map(address -> List.of(address.note())).toList());
			addFencePaths(options.nodes(cluster));
			addNotes("Single points of failure", points.sentences().entrySet().stream()
					.map(point -> List.of(Labeled.note(point.getKey(), point.getValue(), Mark.SINGLE_POINT))).toList());
		}
	}

	private boolean hasBar(EObject element) {
		return bars.stream().anyMatch(bar -> bar.element() == element);
	}

	private static String withAddress(String name, Object address) {
		return name + (address == null ? "" : " " + address);
	}

	private void addBar(Kind kind, EObject element, String label, List<String> about) {
		List<String> tip = new ArrayList<>(about);
		if (points.isBar(element)) {
			tip.add("single point of failure");
			points.sentences().entrySet().stream().filter(point -> point.getValue() == element)
					.forEach(point -> tip.add(point.getKey()));
		}
		Mark mark = points.isBar(element) ? Mark.SINGLE_POINT : Mark.NONE;
		bars.add(new Bar(element, Labeled.of(kind, element, mark, tip, label), List.of()));
	}

	private void addNetwork(EffectiveNetwork network, List<FloatingAddress> floating) {
		List<String> tip = NodeParts.tip(cluster, network);
		tip.add(cluster.networks().isDirect(network) ? "cabled from node to node" : "switch not specified");
		String label = withAddress(network.name().value(),
				network.subnets().stream().findFirst().map(Effective::value).orElse(null));
		bars.add(new Bar(network.design(), Labeled.of(Kind.SUBNET, network.design(), Mark.NONE, tip, label),
				floating.stream().filter(address -> address.network().orElse(null) == network)
						.map(FloatingAddress::box).toList()));
	}

	private void addPdu(Pdu pdu) {
		List<String> tip = new ArrayList<>(List.of("PDU"));
		cluster.fencing().devices().stream().filter(device -> device.design().getPdu() == pdu).forEach(
				device -> tip.add("fence device " + device.name().value() + " (" + device.agent().value() + ")"));
		addBar(Kind.PDU, pdu, withAddress(pdu.getName(), pdu.getAddress()), tip);
	}

	private void addQuorumDevice(Section device) {
		String host = Settings.text(device, "host").map(Effective::value).filter(h -> !h.equals("qnetd")).orElse(null);
		addBar(Kind.QUORUM_DEVICE, device, withAddress("qnetd", host),
				List.of("quorum device: a host outside the cluster that breaks ties"));
	}

	/** The way by which a PDU is told to cut power. */
	private void addControl(Pdu pdu) {
		if (pdu.getSwitch() != null) {
			addUplink(pdu, pdu.getSwitch(), LinkKind.FENCE, "net", pdu.getSwitchPort(),
					pdu.getName() + " is reached through " + pdu.getSwitch().getName());
		} else {
			NodeParts.networkOf(cluster, pdu.getAddress()).ifPresent(network -> addUplink(pdu, network.design(),
					LinkKind.FENCE, "net", null, pdu.getName() + " has an address on " + network.name().value()));
		}
	}

	private void addUplinks(Switch from) {
		if (from.getStackedWith() != null) {
			addUplink(from, from.getStackedWith(), LinkKind.CABLE, "stack", "stack",
					from.getName() + " is stacked with " + from.getStackedWith().getName() + ": they fail as one");
		}
		for (SwitchPort port : Statements.all(from, SwitchPort.class)) {
			if (port.getPeer() != null) {
				addUplink(from, port.getPeer(), LinkKind.CABLE, port.getName(), null,
						"uplink of " + from.getName() + " to " + port.getPeer().getName());
			}
		}
	}

	/** {@code here} and {@code there} name the ports, or are null. */
	private void addUplink(EObject from, EObject to, LinkKind kind, String here, String there, String tip) {
		if (hasBar(to)) {
			uplinks.add(new Uplink(from, to, kind, NodeParts.plug(Optional.ofNullable(here), from, Mark.NONE),
					NodeParts.plug(Optional.ofNullable(there), from, Mark.NONE), tip));
		}
	}

	private void addFencePaths(List<EffectiveNode> shown) {
		FencePaths paths = new FencePaths(cluster);
		List<List<Labeled>> rows = new ArrayList<>();
		boolean isFenced = false;
		for (EffectiveNode node : shown) {
			List<String> methods = paths.of(node);
			List<Labeled> row = new ArrayList<>(List.of(Labeled.note(node.name().value(), node.design(), Mark.NONE)));
			for (int i = 0; i < methods.size(); i++) {
				row.add(Labeled.note(methods.get(i), cluster.fencing().allMethods(node).get(i).design(), Mark.NONE));
			}
			if (methods.isEmpty()) {
				row.add(Labeled.note("no fence method", node.design(), Mark.SINGLE_POINT));
			}
			isFenced |= !methods.isEmpty();
			rows.add(row);
		}
		addNotes("Fence paths", isFenced ? rows : List.of());
	}

	private void addNotes(String heading, List<List<Labeled>> rows) {
		if (!rows.isEmpty()) {
			notes.add(new Notes(Labeled.note(heading, null, Mark.NONE), rows));
		}
	}
}
