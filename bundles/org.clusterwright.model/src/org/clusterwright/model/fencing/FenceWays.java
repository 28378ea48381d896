package org.clusterwright.model.fencing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;

/**
 * Answers "what can fence this node?" for validate, what-if, status, logs, apply and the runbook. It follows
 * daemons/fenced/fenced_remote.c. Nodes have the cluster's names. Who may run a device is up to FenceUsers.
 */
public final class FenceWays {
	/** The ID of the device that the fencer adds by itself, and that a resource may replace. */
	private static final String WATCHDOG = "watchdog";

	private final Map<String, StonithDevice> devices = new LinkedHashMap<>();
	private final Map<String, List<FencingLevel>> topologies = new LinkedHashMap<>();
	private final Function<String, Map<String, Effective<String>>> attributes;
	private final String watchdogWait;

	/**
	 * @param attributes   gives the permanent ones of a node
	 * @param watchdogWait the text of stonith-watchdog-timeout, or an empty one
	 */
	public FenceWays(List<StonithDevice> devices, List<FencingLevel> levels,
			Function<String, Map<String, Effective<String>>> attributes, String watchdogWait) {
		this.attributes = attributes;
		this.watchdogWait = watchdogWait;
		devices.forEach(device -> this.devices.put(device.id(), device));
		for (FencingLevel level : levels) {
			if (level.index() > 0) {
				topologies.computeIfAbsent(level.key(), _ -> new ArrayList<>()).add(level);
			}
		}
	}

	public List<StonithDevice> devices() {
		return List.copyOf(devices.values());
	}

	public Optional<StonithDevice> device(String id) {
		return Optional.ofNullable(devices.get(id));
	}

	/** One with the node's exact name outranks all others. */
	private List<List<FencingLevel>> topologies(String node) {
		if (topologies.containsKey(node)) {
			return List.of(topologies.get(node));
		}
		return topologies.values().stream().filter(levels -> levels.getFirst().isFor(node, attributes.apply(node)))
				.toList();
	}

	/** Whether the levels of several targets match the node. The fencer then uses those of one, by chance. */
	public boolean isAmbiguous(String node) {
		return topologies(node).stream().map(FenceWays::ordered).distinct().count() > 1;
	}

	/** The IDs in each of its levels, whether or not those devices can fence it. */
	public List<List<String>> levels(String node) {
		return topologies(node).stream().flatMap(levels -> ordered(levels).stream()).distinct().toList();
	}

	private static List<List<String>> ordered(List<FencingLevel> levels) {
		Map<Integer, List<String>> byIndex = new TreeMap<>();
		levels.forEach(level -> byIndex.computeIfAbsent(level.index(), _ -> new ArrayList<>())
				.addAll(level.devices()));
		return List.copyOf(byIndex.values());
	}

	/** Like {@link #of}, with the ways that need a disabled device. */
	public List<List<StonithDevice>> configured(String node) {
		List<List<String>> levels = levels(node);
		List<List<StonithDevice>> ways = new ArrayList<>();
		for (List<String> ids : levels.isEmpty() ? devices.keySet().stream().map(List::of).toList() : levels) {
			List<StonithDevice> way = ids.stream().flatMap(id -> device(id).stream())
					.filter(device -> device.isFor(node) && !AgentNeeds.fencesThrough(device.agent(), WATCHDOG))
					.toList();
			if (!way.isEmpty() && way.size() == ids.size() - (ids.contains(WATCHDOG) && hasWatchdog(node) ? 1 : 0)) {
				ways.add(way);
			}
		}
		return ways;
	}

	/** Its levels in their order or, without levels, each device by itself. The watchdog is not among them. */
	public List<List<StonithDevice>> of(String node) {
		return configured(node).stream().filter(way -> way.stream().noneMatch(StonithDevice::isDisabled)).toList();
	}

	private boolean hasWatchdog(String node) {
		return CibValues.mayWaitForWatchdog(watchdogWait)
				&& device(WATCHDOG).filter(own -> own.isDisabled() || !own.isFor(node)).isEmpty();
	}

	/** Whether the survivors, for want of a device, take the node to have reset itself. */
	public boolean waitsForWatchdog(String node) {
		return hasWatchdog(node) && (levels(node).isEmpty() || levels(node).contains(List.of(WATCHDOG)));
	}

	/** Of the devices alone, if those of these ways answer. Without levels, chance picks among them. */
	public FenceEffect effect(String node, List<List<StonithDevice>> ways) {
		List<FenceEffect> effects = ways.stream().map(FenceEffect::of).filter(effect -> effect != FenceEffect.NONE)
				.toList();
		if (effects.isEmpty()) {
			return FenceEffect.NONE;
		} else if (isAmbiguous(node)) {
			boolean allFence = effects.size() == levels(node).size() && Collections.min(effects) == FenceEffect.FENCED;
			return allFence ? FenceEffect.FENCED : FenceEffect.UNKNOWN;
		}
		return levels(node).isEmpty() ? Collections.min(effects) : effects.getFirst();
	}

	/** The first device that may be used against the node, and that takes it for fenced if it is silent. */
	public Optional<StonithDevice> trustingSilence(String node) {
		return of(node).stream().filter(way -> FenceEffect.of(way) == FenceEffect.PRETENDED).flatMap(List::stream)
				.filter(device -> FenceEffect.trustsSilence(device.agent())).findFirst();
	}

	/** The agents among these ways that do not simply fence, for a message. */
	public static String doubtful(List<List<StonithDevice>> ways) {
		return WordList.of(ways.stream().flatMap(List::stream).filter(device -> device.effect() != FenceEffect.FENCED)
				.map(device -> device.agent() + device.otherAction().map(" with "::concat).orElse("")).distinct()
				.toList());
	}

	/** A clause for each time that bears on the node's fencing, and that Pacemaker or an agent cannot read. */
	public List<String> unreadTimes(String node) {
		List<String> unread = new ArrayList<>();
		if (waitsForWatchdog(node) && CibValues.watchdogWait(watchdogWait).isEmpty()) {
			unread.add("stonith-watchdog-timeout=" + watchdogWait + " is no time");
		}
		for (StonithDevice device : of(node).stream().flatMap(List::stream).distinct().toList()) {
			device.parameters().forEach((name, value) -> {
				if (name.equals("pcmk_delay_base") ? HostLists.delay(value, node).isEmpty()
						: name.equals("pcmk_delay_max") && CibValues.millis(value).isEmpty()) {
					unread.add(name + "=" + value + " of " + device + " is no time");
				} else if (device.rejectsAsSeconds(name, value)) {
					unread.add(name + "=" + value + " of " + device
							+ " is no plain number of seconds, so its agent fails");
				}
			});
		}
		return unread;
	}
}
