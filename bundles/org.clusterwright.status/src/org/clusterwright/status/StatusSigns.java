package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.PlannedCluster.Service;
import org.clusterwright.status.ReplicaState.Peer;

/** The state of the running cluster in the pictures of its design: what runs where, which links are in use, what is resyncing, what is down. */
public record StatusSigns(ClusterStatus status) implements LiveState {
	private static final int LONGEST_GUEST_LIST = 20;
	@Override
	public Map<Box, Look> looks(Scene scene) {
		Map<Box, Look> looks = new HashMap<>();
		List<Box> frames = frames(scene);
		for (Box box : scene.boxes()) {
			Optional<NodeState> node = frames.stream().filter(f -> isIn(box, f)).findFirst().flatMap(f -> status.node(f.text()));
			looks.put(box, node.map(n -> look(box, n)).orElseGet(() -> outside(box)));
		}
		return looks;
	}

	private static List<Box> frames(Scene scene) {
		return scene.boxes().stream().filter(b -> b.kind() == Kind.NODE).toList();
	}

	/** The port of a replication network stands on the edge. */
	private static boolean isIn(Box box, Box frame) {
		return frame.contains(box.x(), (int) box.centerY()) || frame.contains(box.x() + box.width() - 1, (int) box.centerY());
	}

	private static String name(Box box) {
		return box.element().filter(Named.class::isInstance).map(e -> ((Named) e).getName()).orElse("");
	}

	/** Whether it would keep a service from failing over, or may. */
	private boolean isUnfit(String node) {
		return status.failover().reasons().stream().anyMatch(reason -> node.equals(reason.words().get("node"))
				&& reason.obstacle() != FailoverObstacle.NOT_ASKED_YET)
				|| status.judgements().stream().anyMatch(found -> found.node().equals(Optional.of(node))
						&& Set.of(Concern.START_LACKS, Concern.PASSWORD_DIFFERS, Concern.MACHINE_LACKS)
								.contains(found.concern()));
	}

	private Look look(Box box, NodeState node) {
		boolean silent = !node.answers() || status.isStale(node);
		return switch (box.kind()) {
			case NODE -> new Look(switch (status.health(node)) {
				case MEMBER -> silent || !status.down().isEmpty() || status.doubts().stream().anyMatch(d -> d.node().equals(node.name()))
						|| isUnfit(node.name()) || worst(node.name()).filter(w -> w == Severity.ERROR).isPresent() ? Tone.TROUBLED : Tone.ACTIVE;
				case OUTSIDE, DOWN -> Tone.DOWN;
				case UNKNOWN -> Tone.FAINT;
			});
			case TITLE, NOTE -> Look.PLAIN;
			case GUEST -> guest(name(box), node);
			default -> silent ? new Look(Tone.FAINT) : switch (box.kind()) {
				case DRBD -> status.design().replicas().stream().filter(r -> r.name().equals(name(box))).findFirst().flatMap(r -> ReplicaJudge.state(node, r).map(s -> replica(r, node, s))).orElse(Look.PLAIN);
				case NIC -> link(name(box), node);
				case BOND, PORT -> about(Thing.BOND, box.text(), node.name()).map(StatusSigns::tone).map(Look::new).orElse(Look.PLAIN);
				case MOUNT -> about(Thing.MOUNT, box.text(), node.name()).map(StatusSigns::tone).map(Look::new).orElse(Look.PLAIN);
				default -> Look.PLAIN;
			};
		};
	}

	/** Switches and the like: what hangs on them says how they are. */
	private Look outside(Box box) {
		return box.kind() == Kind.SWITCH ? about(Thing.SWITCH, name(box), "").map(StatusSigns::tone).map(Look::new).orElse(Look.PLAIN) : Look.PLAIN;
	}

	private Look guest(String name, NodeState node) {
		Optional<Placed> placed = status.services().stream().filter(s -> s.name().equals(name)).findFirst();
		if (placed.filter(p -> p.nodes().contains(node.name())).isPresent()) {
			return new Look(worst(Thing.SERVICE, name).filter(w -> w == Severity.ERROR).isPresent() ? Tone.DOWN
					: status.notKnownToRun().contains(name) ? Tone.TROUBLED : Tone.ACTIVE);
		}
		boolean missed = placed.filter(p -> p.lost().filter(node.name()::equals).isPresent() || !p.isRunning() && p.state().filter(s -> s.phase() == ServiceState.Phase.FAILED).isPresent() && isHome(p, node)).isPresent();
		return new Look(missed ? Tone.DOWN : Tone.FAINT);
	}

	private static boolean isHome(Placed placed, NodeState node) {
		return placed.planned().flatMap(Service::preferred).filter(node.name()::equals).isPresent();
	}

	private Look replica(Replica replica, NodeState node, ReplicaState state) {
		Optional<Peer> syncing = state.peers().stream().filter(Peer::isSyncing).findFirst();
		if (syncing.isPresent() && !state.disk().equals("UpToDate")) {
			return new Look(Tone.FILLING, (int) syncing.get().done().orElse(0));
		}
		return about(Thing.REPLICA, replica.name(), node.name()).filter(j -> j.severity() != Severity.INFO).map(j -> new Look(tone(j))).orElse(new Look(Tone.ACTIVE));
	}

	private Look link(String name, NodeState node) {
		for (BondState bond : node.facts().bonds()) {
			for (BondState.Link link : bond.links()) {
				if (link.name().equals(name)) {
					return new Look(link.waiting() ? Tone.TROUBLED : !link.up() ? Tone.DOWN : bond.active().isEmpty() || bond.active().get().equals(name) ? Tone.ACTIVE : Tone.PLAIN);
				}
			}
		}
		return about(Thing.LINK, name, node.name()).map(j -> new Look(tone(j))).orElse(Look.PLAIN);
	}

	private static Tone tone(Judgement judgement) {
		return switch (judgement.severity()) {
			case ERROR -> Tone.DOWN;
			case WARNING -> Tone.TROUBLED;
			case INFO -> Tone.PLAIN;
		};
	}

	/** The most urgent of what is said about a thing at a node. */
	private Optional<Judgement> about(Thing thing, String name, String node) {
		return status.judgements().stream().filter(j -> j.thing() == thing && j.name().equals(name) && (j.node().isEmpty() || j.node().get().equals(node))).findFirst();
	}

	private Optional<Severity> worst(Thing thing, String name) {
		return status.judgements().stream().filter(j -> j.thing() == thing && j.name().equals(name)).map(Judgement::severity).findFirst();
	}

	private Optional<Severity> worst(String node) {
		return status.judgements().stream().filter(j -> j.thing() == Thing.NODE && j.node().filter(node::equals).isPresent()).map(Judgement::severity).findFirst();
	}

	@Override
	public Map<Box, List<Sign>> signs(Scene scene) {
		Map<Box, List<Sign>> signs = new HashMap<>();
		for (Box frame : frames(scene)) {
			status.node(frame.text()).ifPresent(n -> signs.put(frame, List.of(node(n))));
			for (Box box : scene.stops()) {
				Optional<Thing> thing = thing(box);
				if (thing.isPresent() && isIn(box, frame)) {
					String name = thing.get() == Thing.BOND || thing.get() == Thing.MOUNT ? box.text() : name(box);
					List<Sign> found = new ArrayList<>(progress(thing.get(), name, frame.text()).stream().toList());
					status.judgements().stream().filter(j -> j.thing() == thing.get() && j.name().equals(name) && (j.node().isEmpty() || j.node().get().equals(frame.text())) && !j.concern().word().isEmpty()).limit(1 - found.size())
							.forEach(j -> found.add(new Sign(j.severity(), j.concern().word(), j.says() + "\n" + j.means() + "\n" + j.look())));
					if (!found.isEmpty()) {
						signs.put(box, found);
					}
				}
			}
		}
		return signs;
	}

	private static Optional<Thing> thing(Box box) {
		return switch (box.kind()) {
			case DRBD -> Optional.of(Thing.REPLICA);
			case GUEST -> Optional.of(Thing.SERVICE);
			case NIC -> Optional.of(Thing.LINK);
			case BOND -> Optional.of(Thing.BOND);
			case MOUNT -> Optional.of(Thing.MOUNT);
			default -> Optional.empty();
		};
	}

	/** How far the copy of a node is that is being made equal to another. */
	private Optional<Sign> progress(Thing thing, String name, String node) {
		return status.node(node).filter(n -> thing == Thing.REPLICA && n.answers()).flatMap(n -> status.design().replicas().stream().filter(r -> r.name().equals(name)).findFirst().flatMap(r -> ReplicaJudge.state(n, r)))
				.filter(s -> !s.disk().equals("UpToDate")).flatMap(s -> s.peers().stream().filter(Peer::isSyncing).findFirst())
				.map(p -> new Sign(Severity.INFO, ReplicaJudge.done(p), name + " is resyncing" + (p.left().isEmpty() ? "" : ", " + p.left() + " left")));
	}

	/** How a node is, to be read across the room. */
	private Sign node(NodeState node) {
		String word = StatusTable.member(status, node);
		List<Judgement> all = status.judgements().stream().filter(j -> j.thing() == Thing.NODE && j.node().filter(node.name()::equals).isPresent()).toList();
		String text = all.isEmpty() ? node.name() + ": " + word : String.join("\n", all.stream().map(j -> j.says() + "\n" + j.means() + "\n" + j.look()).toList());
		boolean fenced = all.stream().anyMatch(j -> j.concern() == Concern.FENCING);
		Severity usual = StatusTable.holds(status, node).isEmpty() ? Severity.INFO : Severity.WARNING;
		return new Sign(all.stream().map(Judgement::severity).findFirst().orElse(usual), fenced ? word + ", being fenced" : word + guests(node), text);
	}

	/** The boxes of the guests may be tiny or scrolled out of sight. */
	private String guests(NodeState node) {
		List<String> names = status.services().stream().filter(s -> s.nodes().contains(node.name()) && s.planned().filter(Service::guest).isPresent())
				.map(Placed::name).filter(name -> !status.notKnownToRun().contains(name)).toList();
		if (names.isEmpty() || !node.answers() || status.isStale(node)) {
			return "";
		}
		String listed = String.join(" ", names);
		return ": runs " + (listed.length() <= LONGEST_GUEST_LIST ? listed : names.size() + (names.size() == 1 ? " guest" : " guests"));
	}
}
