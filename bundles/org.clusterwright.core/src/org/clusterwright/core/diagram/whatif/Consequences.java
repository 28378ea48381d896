package org.clusterwright.core.diagram.whatif;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Rack;
import org.clusterwright.model.failure.Replica;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;

/** A prediction as colors and badges for the diagrams, at any moment of its timeline. Things are known by name, so it also fits a diagram of a slightly newer text. */
public final class Consequences {
	private record Key(String node, String type, String name) {
		static Key of(String node, EObject element) {
			return new Key(node, element.eClass().getName(), element instanceof Named named ? String.valueOf(named.getName()) : "");
		}
	}

	private record Mark(long from, Tone tone, String word, String text) {
	}

	private final Map<Key, List<Mark>> marks = new HashMap<>();
	/** What runs on a node from when on. Services other than guests have no box. */
	private final Map<String, Map<String, long[]>> hosted = new HashMap<>();

	Consequences(EffectiveCluster cluster, Prediction prediction) {
		Rack rack = Rack.of(cluster, prediction.failed());
		for (EffectiveNode node : cluster.nodes()) {
			node(node, rack, prediction);
			hardware(cluster, node, rack);
			prediction.replicas().stream().filter(r -> r.resource().isOn(node) && rack.isRunning(node)).forEach(r -> replica(node, r, prediction));
			prediction.services().forEach(fate -> service(node, fate, rack));
		}
		Wiring.of(cluster).switches().stream().filter(s -> !rack.isUp(s)).forEach(s -> mark("", s, 0, Tone.DOWN, "failed", s.getName() + " is down"));
		Wiring.of(cluster).pdus().stream().filter(p -> !rack.answers(p)).forEach(p -> mark("", p, 0, Tone.TROUBLED, "no link", p.getName() + " does not answer"));
		prediction.failed().forEach(this::failed);
	}

	/** @param millis from the failure; {@code Long.MAX_VALUE} for the end */
	public LiveState at(long millis) {
		return new LiveState() {
			@Override
			public Map<Box, List<Sign>> signs(Scene scene) {
				Map<Box, List<Sign>> signs = new HashMap<>();
				forEach(scene, millis, (box, mark) -> {
					String word = box.kind() == Shape.Kind.NODE ? withServices(box.text(), mark, millis) : mark.word();
					if (!word.isEmpty() && box.kind() != Shape.Kind.PLUG) {
						Severity severity = mark.tone() == Tone.DOWN ? Severity.ERROR : mark.tone() == Tone.TROUBLED ? Severity.WARNING : Severity.INFO;
						signs.put(box, List.of(new Sign(severity, word, mark.text())));
					}
				});
				return signs;
			}

			@Override
			public Map<Box, Look> looks(Scene scene) {
				Map<Box, Look> looks = new HashMap<>();
				forEach(scene, millis, (box, mark) -> looks.put(box, new Look(mark.tone())));
				return looks;
			}
		};
	}

	private void forEach(Scene scene, long millis, BiConsumer<Box, Mark> consumer) {
		PartBoxes boxes = new PartBoxes(scene);
		for (Box box : scene.boxes()) {
			Mark plain = new Mark(0, Tone.PLAIN, "", "");
			boolean words = box.kind() == Shape.Kind.TITLE || box.kind() == Shape.Kind.NOTE;
			String node = boxes.node(box).orElse("");
			Optional<Mark> own = box.element().filter(e -> !words && PartBoxes.shows(box, e)).flatMap(e -> mark(Key.of(node, e), millis).or(() -> mark(Key.of("", e), millis)));
			boolean dark = !words && box.kind() != Shape.Kind.NODE && mark(new Key(node, "Node", node), millis).filter(m -> m.tone() == Tone.DOWN).isPresent();
			consumer.accept(box, dark ? own.filter(m -> m.tone() == Tone.DOWN).orElse(new Mark(0, Tone.FAINT, "", "")) : own.orElse(plain));
		}
	}

	private Optional<Mark> mark(Key key, long millis) {
		return marks.getOrDefault(key, List.of()).stream().filter(m -> m.from() <= millis).reduce((one, other) -> other.from() >= one.from() ? other : one);
	}

	private String withServices(String node, Mark mark, long millis) {
		List<String> names = hosted.getOrDefault(node, Map.of()).entrySet().stream().filter(e -> e.getValue()[0] <= millis && millis <= e.getValue()[1]).map(Map.Entry::getKey).toList();
		return mark.tone() == Tone.DOWN || names.isEmpty() ? mark.word() : mark.word() + ": " + (names.size() > 4 ? names.size() + " services" : String.join(" ", names));
	}

	private void node(EffectiveNode node, Rack rack, Prediction prediction) {
		String name = node.name().value();
		if (!rack.isRunning(node)) {
			mark(name, node.design(), 0, Tone.DOWN, rack.isPowered(node) ? "hung" : "no power", name + " is down");
		} else {
			mark(name, node.design(), 0, Tone.ACTIVE, "up", name + " is running");
			if (prediction.rack().isRunning(node) && !prediction.quorate().contains(node)) {
				mark(name, node.design(), prediction.lostAt().orElse(0), Tone.TROUBLED, "no quorum", name + " has no quorum");
			}
			if (prediction.race().contains(node)) {
				mark(name, node.design(), prediction.lostAt().orElse(0), Tone.TROUBLED, "may be fenced too", "Nothing decides who wins the fence race");
			}
		}
		if (prediction.unfenceable().contains(node)) {
			mark(name, node.design(), 0, Tone.TROUBLED, "cannot be fenced", "No fence method of " + name + " works");
		}
		for (Fence fence : prediction.fences()) {
			String method = fence.method().orElse("");
			if (fence.victim() == node && fence.result() == Fence.Result.FENCED) {
				mark(name, node.design(), fence.atMillis(), Tone.DOWN, "fenced by " + method, fence.by().name().value() + " has fenced " + name + " by " + method);
			} else if (fence.hit().contains(node)) {
				mark(name, node.design(), fence.atMillis(), Tone.DOWN, "switched off by mistake", "The method " + method + " of " + fence.victim().name().value() + " hits " + name);
			} else if (fence.victim() == node) {
				mark(name, node.design(), fence.atMillis(), prediction.rack().isRunning(node) ? Tone.TROUBLED : Tone.DOWN, "not fenced", "Fencing does not stop " + name);
			}
		}
	}

	private void hardware(EffectiveCluster cluster, EffectiveNode node, Rack rack) {
		String name = node.name().value();
		for (EffectiveNetwork network : cluster.networks().all()) {
			rack.activeLinks(node, network).forEach(nic -> mark(name, nic, 0, Tone.ACTIVE, "", ""));
			if (!rack.isAttached(node, network)) {
				String text = name + " has no link to " + network.name().value();
				mark(name, network.design(), 0, Tone.DOWN, "cut off", text);
			}
		}
		Statements.all(node.design(), Nic.class).stream().filter(nic -> !rack.hasCarrier(nic)).forEach(nic -> mark(name, nic, 0, Tone.DOWN, "", ""));
		cluster.hardware().bmc(node).filter(b -> !rack.answers(b)).ifPresent(b -> mark(name, b, 0, Tone.DOWN, "", ""));
		Wiring.of(cluster).feeds(node).stream().filter(s -> !rack.feeds(s)).forEach(s -> mark(name, s, 0, Tone.DOWN, "", ""));
	}

	private void replica(EffectiveNode node, Replica replica, Prediction prediction) {
		String state = Cells.words(replica.state());
		Tone tone = replica.state() == Replica.State.CONNECTED ? Tone.ACTIVE : replica.state() == Replica.State.DEGRADED ? Tone.TROUBLED : Tone.DOWN;
		if (prediction.rack().isRunning(node)) {
			mark(node.name().value(), replica.resource().design(), 0, tone, tone == Tone.ACTIVE ? "" : state, replica.resource().name().value() + ": " + state);
		}
	}

	private void service(EffectiveNode node, Fate fate, Rack rack) {
		String name = node.name().value();
		boolean home = fate.from().orElse(null) == node;
		boolean ends = fate.kind() == Fate.Kind.TWICE ? fate.on().contains(node) : fate.on().indexOf(node) == 0;
		if (home || ends) {
			hosted.computeIfAbsent(name, n -> new LinkedHashMap<>()).put(fate.name(), new long[] { home ? 0 : fate.atMillis(), ends ? Long.MAX_VALUE : fate.atMillis() - 1 });
		}
		if (ends && fate.kind().compareTo(Fate.Kind.MOVED) > 0) {
			mark(name, node.design(), fate.atMillis(), Tone.TROUBLED, "in trouble", fate.name() + ": " + fate.why());
		}
		if (fate.service().guest().isEmpty()) {
			return;
		}
		String word = Cells.words(fate.kind());
		String text = fate.name() + ": " + word + (fate.why().isEmpty() ? "" : "; " + fate.why());
		boolean waits = home && fate.kind() == Fate.Kind.PAUSED;
		mark(name, fate.service().guest().orElseThrow(), 0, !home ? Tone.FAINT : !rack.isRunning(node) ? Tone.DOWN : waits ? Tone.TROUBLED : Tone.ACTIVE, waits ? word : "", text);
		if (fate.kind().compareTo(Fate.Kind.MOVED) > 0 && (ends || home && fate.on().isEmpty())) {
			mark(name, fate.service().guest().orElseThrow(), fate.atMillis(), Tone.DOWN, word, text);
		} else {
			mark(name, fate.service().guest().orElseThrow(), fate.atMillis(), ends ? Tone.ACTIVE : Tone.FAINT, ends && fate.kind() == Fate.Kind.MOVED ? "moved" : "", text);
		}
	}

	private void failed(Part part) {
		String node = part.node().map(n -> n.name().value()).orElse("");
		String text = Phrases.capital(part.failure());
		switch (part.kind()) {
			case BMC, SUPPLY, NIC, CARD, PDU, DISK, QUORUM_DEVICE, ISCSI_TARGET -> mark(node, part.design(), 0, Tone.DOWN, "failed", text);
			case CABLE -> mark(node, part.design(), 0, part.design() instanceof Pdu ? Tone.TROUBLED : Tone.DOWN, "unplugged", text);
			case PORTAL -> mark(node, part.design(), 0, Tone.TROUBLED, "path failed", text);
			case RAID_MEMBER -> mark(node, part.design(), 0, Tone.TROUBLED, "drive failed", text);
			case NETWORK -> mark(node, part.design(), 0, Tone.DOWN, "failed", text);
			case UPLINK -> mark("", part.design().eContainer(), 0, Tone.TROUBLED, "uplink failed", text);
			default -> {
				// Nodes and switches are marked by their state.
			}
		}
	}

	private void mark(String node, EObject element, long from, Tone tone, String word, String text) {
		marks.computeIfAbsent(Key.of(node, element), k -> new ArrayList<>()).add(new Mark(from, tone, word, text));
	}
}
