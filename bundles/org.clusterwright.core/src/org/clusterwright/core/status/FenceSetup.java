package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.status.Tags.Tag;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;

/** Which devices fence which node, from the few lines of the live CIB that {@code probe.sh} sends. */
final class FenceSetup {
	private final List<String> devices = new ArrayList<>();
	/** The nodes that a device lists. One without a list is asked whom it can fence. */
	private final Map<String, Set<String>> targets = new HashMap<>();
	private final Set<String> asked = new HashSet<>();
	private final List<Tag> levels = new ArrayList<>();
	private final Map<String, String> properties = new HashMap<>();
	private final Map<String, Map<String, String>> sbdDevices = new HashMap<>();

	private FenceSetup() {
	}

	static FenceSetup of(String text) {
		FenceSetup setup = new FenceSetup();
		String primitive = "";
		for (Tag tag : Tags.of(text)) {
			if (tag.name().equals("primitive")) {
				primitive = tag.get("id");
				if (tag.get("class").equals("stonith")) {
					setup.devices.add(primitive);
				}
				if (SbdReliance.isAgent(tag.get("type"))) {
					setup.sbdDevices.put(primitive, new HashMap<>());
				}
			} else if (tag.get("name").matches("pcmk_reboot_timeout|stonith-timeout") && !primitive.isEmpty()) {
				setup.sbdDevices.getOrDefault(primitive, new HashMap<>()).put(tag.get("name"), tag.get("value"));
			} else if (tag.name().equals("fencing-level")) {
				setup.levels.add(tag);
			} else if (tag.get("name").equals("pcmk_host_check")) {
				if (!tag.get("value").equals("static-list")) {
					setup.asked.add(primitive);
				}
			} else if (tag.get("name").startsWith("pcmk_host_")) {
				// A map is "node1:1;node2:2,3". Its plugs do no harm among the names.
				setup.targets.computeIfAbsent(primitive, id -> new HashSet<>())
						.addAll(List.of(tag.get("value").split("[\\s,;:=]+")));
			} else {
				setup.properties.put(tag.get("name"), tag.get("value"));
			}
		}
		return setup;
	}

	static Optional<FenceSetup> of(ClusterStatus status) {
		return status.managers().stream().flatMap(node -> node.facts().failover().death.stream())
				.map(SimulatedDeath::fencing).findFirst();
	}

	boolean isSbd(String device) {
		return sbdDevices.containsKey(device);
	}

	/** A practice cluster only simulates SBD. */
	List<SbdState.Fault> sbdFaults(ClusterStatus status, String node) {
		return status.node(node).filter(known -> known.answers() && !status.isPractice())
				.flatMap(known -> known.facts().failover().sbd)
				.map(sbd -> sbd.faults(SbdReliance.of(properties, List.copyOf(sbdDevices.values())))).orElse(List.of());
	}

	/** Whether a lost node is taken to have reset itself through sbd's watchdog. */
	boolean hasWatchdog() {
		return properties.getOrDefault("have-watchdog", "").equals("true") && properties.entrySet().stream()
				.anyMatch(p -> p.getKey().endsWith("-watchdog-timeout") && p.getValue().matches(".*[1-9].*"));
	}

	/**
	 * The ways to fence a node, in the order in which they are tried; each needs all of its devices. Absent if that
	 * depends on levels that choose their nodes by a pattern or an attribute.
	 */
	Optional<List<List<String>>> ways(String uname) {
		Map<String, List<String>> own = new TreeMap<>();
		levels.stream().filter(level -> level.get("target").equals(uname))
				.forEach(level -> own.put(level.get("index"), List.of(level.get("devices").split("\\s*,\\s*"))));
		if (!own.isEmpty()) {
			return Optional.of(List.copyOf(own.values()));
		}
		if (levels.stream().anyMatch(level -> level.get("target").isEmpty())) {
			return Optional.empty();
		}
		Stream<String> able = devices.stream()
				.filter(d -> asked.contains(d) || !targets.containsKey(d) || targets.get(d).contains(uname));
		return Optional.of(able.map(List::of).toList());
	}
}
