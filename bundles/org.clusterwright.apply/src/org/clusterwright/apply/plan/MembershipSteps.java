package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.guard.NodeIsBlank;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.editing.edits.RenamedNics;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.live.DesignNode;

/** Adds a node to a running cluster, removes one, or lets a blank machine take the place of one. */
public final class MembershipSteps {
	private final Draft draft;
	private final List<String> unames;
	/** The IDs and names of the nodes that corosync or Pacemaker has and the design lacks. */
	private final Map<String, String> leaving = new TreeMap<>();
	private final Map<String, String> known = new TreeMap<>();
	private final List<String> joining;
	private final List<String> replaced;

	MembershipSteps(Draft draft, CibElement live) {
		this.draft = draft;
		unames = draft.design().nodeNames().stream().map(this::uname).toList();
		draft.members().forEach(name -> known.putAll(unames(draft.design(), nodeList(draft.node(name)))));
		// Pacemaker has the name of a node that corosync knows only by its address.
		live.configuration().section("nodes").children("node").forEach(node -> known.computeIfPresent(node.id(),
				(_, name) -> AddressOwners.address(name).isPresent() ? node.get("uname") : name));
		// A node that is being added is in corosync's list only once maintenance mode or a full stop has begun.
		boolean isAdding = draft.state().hasMark(Marks.MAINTENANCE) || draft.state().hasMark(Marks.STOPPED);
		replaced = draft.newNodes().stream().filter(name -> known.containsValue(uname(name))
				&& !(draft.node(name).hasMark(Marks.NEW) && (isAdding || draft.previous()
						.filter(old -> old.node(name).isEmpty()).isPresent()))).toList();
		joining = draft.newNodes().stream().filter(name -> !draft.isBuild() && !replaced.contains(name)).toList();
		leaving.putAll(known);
		live.configuration().section("nodes").children("node").filter(node -> !node.get("type").equals("remote"))
				.forEach(node -> leaving.putIfAbsent(node.id(), node.get("uname")));
		leaving.values().removeIf(name -> draft.isBuild() || unames.contains(name));
	}

	private static CmapSettings nodeList(SurveyedNode node) {
		return CmapSettings.running(node, CmapSettings.parse(""));
	}

	/** By ID. An entry without a name is the design's node that has its address. */
	private static Map<String, String> unames(Design design, CmapSettings list) {
		Map<String, String> nodes = list.nodes();
		for (EffectiveNode node : design.cluster().nodes()) {
			Stacks.corosyncAddress(design.cluster(), node).ifPresent(address -> nodes.replaceAll((id, name) -> name
					.equals(address) && list.get("nodelist.node." + id + ".name").isEmpty() ? node.uname().value()
							: name));
		}
		return nodes;
	}

	/** The nodes that corosync has and the design lacks, to be asked too. */
	public static List<DesignNode> leavingNodes(Design design, Optional<Design> previous, ClusterState state) {
		Set<String> unames = design.cluster().nodes().stream().map(n -> n.uname().value()).collect(Collectors.toSet());
		Map<String, DesignNode> nodes = new TreeMap<>();
		for (CmapSettings list : state.nodes().stream().map(MembershipSteps::nodeList)
				.filter(list -> list.get("totem.cluster_name").equals(design.name())).toList()) {
			unames(design, list).forEach((id, uname) -> {
				if (!unames.contains(uname)) {
					nodes.put(uname, previous.stream().flatMap(p -> DesignNode.of(p.cluster()).stream()
							.filter(node -> p.node(node.name()).orElseThrow().uname().value().equals(uname)))
							.findFirst().orElse(new DesignNode(uname.split("\\.")[0], Optional.of(list.address(id)),
							Map.of())));
				}
			});
		}
		return nodes.values().stream().filter(node -> !design.nodeNames().contains(node.name())).toList();
	}

	String uname(String name) {
		return draft.design().node(name).orElseThrow().uname().value();
	}

	/** The members whose machines are blank. */
	List<String> replaced() {
		return replaced;
	}

	boolean changes() {
		return !joining.isEmpty() || !leaving.isEmpty();
	}

	void check() {
		if (!draft.newNodes().isEmpty() && !draft.cluster().stack().name().hasSystem()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					WordList.of(draft.newNodes()) + " cannot be set up, because " + ClusterVersions.NO_SYSTEM
					+ ". Build the cluster or add the node with the distribution's tools, and import it again.");
			return;
		}
		draft.newNodes().forEach(name -> draft.check(new NodeIsBlank(name, draft.isBuild())));
		if (!leaving.isEmpty() && !draft.design().manages(ManagedPart.COROSYNC)) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"The cluster has " + WordList.of(leaving.values()) + ", and the design does not. Add that to "
					+ "the design. To remove a node, the design must manage corosync.");
		}
		if (joining.size() + leaving.size() > 1) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"Add or remove one node at a time, so that the others keep quorum. This design adds "
					+ (joining.isEmpty() ? "none" : WordList.of(joining)) + " and removes "
					+ (leaving.isEmpty() ? "none" : WordList.of(leaving.values())) + ".");
		}
		for (EffectiveNode node : draft.cluster().nodes()) {
			String name = node.name().value();
			known.forEach((id, uname) -> {
				if (uname.equals(node.uname().value()) && CmapSettings.isNodeId(id)
						&& !id.equals(String.valueOf(node.id().value()))) {
					draft.refuse(RefusalCode.DESIGN, name + " has the ID " + id
							+ ", and Pacemaker knows it by that. Give it that ID in the design.");
				}
			});
		}
		for (String name : replaced) {
			draft.state().quorateMonitor().flatMap(monitor -> monitor.report().node(uname(name)))
					.filter(old -> old.isOnline() || old.isUnclean()).ifPresent(_ -> draft.refuse(
							RefusalCode.NODE_NOT_GONE, name + " is a "
							+ "member of the cluster, but has lost its configuration. To replace it, the cluster must "
							+ "know that the old machine is off. " + NodeIsGone.fencingAdvice(name)));
		}
		if (!joining.isEmpty() && draft.members().size() == 1) {
			draft.requireFullStop("a single node loses quorum while it waits for the second");
		} else if ((!joining.isEmpty() || !leaving.isEmpty()) && QuorumDevice.of(draft.cluster()).isPresent()
				&& known.size() != unames.size()) {
			draft.requireFullStop("the quorum device's votes depend on the number of nodes");
		}
		if (!joining.isEmpty() && !draft.files(FileSteps::isReadAtBoot).stream()
				.allMatch(f -> joining.contains(f.node()))) {
			List<String> unknown = joining.stream().filter(this::lacksMacs).toList();
			draft.refuse(RefusalCode.UNSUPPORTED, unknown.isEmpty()
					? "Add the node, and change the other nodes' network or boot settings, in separate changes."
					: "Enter the MAC addresses of " + WordList.of(unknown) + " first. Without them, the other nodes' "
							+ "NICs would get other names.");
		}
	}

	private boolean lacksMacs(String name) {
		return draft.previous().filter(old -> RenamedNics.in(old.cluster())
				.needMacsOf(draft.design().node(name).orElseThrow().design())).isPresent();
	}

	void addLeave(PredictedCluster forecast) throws IOException {
		for (String uname : leaving.values()) {
			Optional<SurveyedNode> node = draft.state().nodes().stream().filter(n -> draft.uname(n).equals(uname))
					.findAny();
			boolean isOnline = draft.isOffline() || draft.state().speaker().flatMap(SurveyedNode::monitor)
					.filter(monitor -> monitor.online().contains(uname)).isPresent();
			if (node.isEmpty() && isOnline) {
				draft.refuse(RefusalCode.UNREACHABLE, uname + " is to leave the cluster, but cannot be reached: "
						+ String.join("; ", draft.state().unreachable().values()) + ". Stop the cluster there first.");
			} else if (node.isEmpty()) {
				draft.note(uname + " was not reached. Before it boots again, keep it from starting the cluster.");
			} else if (node.get().file(CmapSettings.PATH).isPresent()) {
				addLeave(node.get().name(), uname, forecast);
			}
		}
	}

	private void addLeave(String name, String uname, PredictedCluster forecast) throws IOException {
		List<String> node = List.of(name);
		StepBuilder step = draft.step(StepKind.REMOVE_NODE, "Take " + name + " out of the cluster for good");
		new StopNode(forecast, name, uname).add(step, StopNode.Sequel.REMOVAL);
		step.run(Risk.NONE, node, "systemctl --quiet disable pacemaker corosync",
				"mv --backup=numbered " + CmapSettings.PATH + " " + CmapSettings.PATH + ".removed")
				.add(Marks.clear(node, Marks.STANDBY)).add(Marks.clear(node, Marks.OUT))
				.note("Its disks and its other files are left as they are.");
	}

	/** Pacemaker would fence a node that it knows of and has not seen, and use one that has no fence device yet. */
	void addMaintenance(LiveCib cib, PredictedCluster forecast) {
		if (!joining.isEmpty() && !cib.operatorHas(Hold.Kind.MAINTENANCE, "cluster")) {
			EditCib.addMaintenance(forecast, draft.step(StepKind.RESOURCES, "Turn on maintenance mode")
					.note("Nothing fails over until the new node has its fence devices. The step that adds them turns "
							+ "maintenance mode off again."));
		}
	}

	void addJoin(PredictedCluster forecast) throws IOException {
		for (String name : joining) {
			StepBuilder step = draft.step(StepKind.ADD_NODE, "Start the cluster on " + name)
					.because(draft.design().node(name).orElseThrow().design());
			new StartNodes(forecast).add(step, List.of(name), unames.size());
			step.add(Marks.clear(joining, Marks.NEW));
			String id = String.valueOf(draft.design().node(name).orElseThrow().id().value());
			forecast.after(cib -> {
				CibElement next = CibEdits.withoutNode(cib, uname(name));
				next.configuration().section("nodes").add(new CibElement("node").set("id", id)
						.set("uname", uname(name)));
				return next;
			}, "--node-up", uname(name));
		}
	}

	/** The cluster knows these nodes and can fence them, so it needs no maintenance mode. */
	void addRejoin(PredictedCluster forecast) throws IOException {
		if (!replaced.isEmpty()) {
			StepBuilder step = draft.step(StepKind.ADD_NODE, "Start the cluster on " + WordList.of(replaced))
					.note("The machine takes the place of the old one, which must never be switched on again.");
			// Services start there as soon as it joins. From then on, no later plan may take it for blank.
			step.add(Marks.set(replaced, Marks.OUT)).add(Marks.clear(replaced, Marks.NEW));
			new StartNodes(forecast).add(step, replaced,
					(int) draft.nodes().stream().filter(name -> !draft.isOut(name)).count());
			step.run(Risk.NONE, replaced.subList(0, 1), CibPush.SETTLE).add(Marks.clear(replaced, Marks.OUT));
			for (String name : replaced) {
				new StartNodes(forecast).forecastReturn(step, name);
			}
		}
	}

	void addForget(PredictedCluster forecast) {
		for (String uname : leaving.values()) {
			EditCib.addForget(forecast,
					draft.step(StepKind.REMOVE_NODE, "Make Pacemaker forget " + uname).about(List.of(uname)), uname);
		}
	}
}
