package org.clusterwright.core.diagram.whatif;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.findings.Severity;

/** Marks the hardware that was broken on a practice cluster, over what the nodes report. They cannot see most of it. {@code names} are those of the parts. */
public record BrokenParts(LiveState reported, Set<String> names) implements LiveState {
	@Override
	public Map<Box, List<Sign>> signs(Scene scene) {
		Map<Box, List<Sign>> signs = new HashMap<>(reported.signs(scene));
		broken(scene).forEach((box, name) -> signs.put(box, List.of(new Sign(Severity.ERROR, box.isBar() ? "failed" : "", name + " has failed"))));
		return signs;
	}

	@Override
	public Map<Box, Look> looks(Scene scene) {
		Map<Box, Look> looks = new HashMap<>(reported.looks(scene));
		broken(scene).keySet().forEach(box -> looks.put(box, new Look(Look.Tone.DOWN)));
		return looks;
	}

	private Map<Box, String> broken(Scene scene) {
		PartBoxes boxes = new PartBoxes(scene);
		Map<Box, String> broken = new HashMap<>();
		scene.boxes().forEach(box -> part(box, boxes).filter(names::contains).ifPresent(name -> broken.put(box, name)));
		return broken;
	}

	private static Optional<String> part(Box box, PartBoxes boxes) {
		Optional<String> name = box.element().filter(Named.class::isInstance).map(e -> ((Named) e).getName());
		return switch (box.kind()) {
			case SWITCH, PDU -> name;
			case NIC, PSU -> boxes.node(box).flatMap(node -> name.map(n -> node + "/" + n));
			case BMC -> boxes.node(box).map(node -> node + "/bmc");
			default -> Optional.empty();
		};
	}
}
