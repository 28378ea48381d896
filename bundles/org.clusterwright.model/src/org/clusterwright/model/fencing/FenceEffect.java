package org.clusterwright.model.fencing;

import java.util.Collections;
import java.util.List;

import org.clusterwright.model.effective.AgentNeeds;

/** What becomes of a dead or hung node when Pacemaker tries to fence it, the worst first. */
public enum FenceEffect {
	/** The agent reports success, and has done nothing to the node. */
	PRETENDED,
	/** It needs a person, a crash dump or the node itself, or nothing is there to try. */
	NONE,
	UNKNOWN,
	FENCED;

	/** By the agent's row in agent-needs.txt. */
	public static FenceEffect of(String agent) {
		return switch (AgentNeeds.facts(agent, "through").stream().findFirst().orElse("any")) {
		case "any" -> UNKNOWN;
		case "pretense" -> PRETENDED;
		case "nothing", "target" -> NONE;
		default -> FENCED;
		};
	}

	/** Of a level: all of its devices have to succeed, and one that fences is enough. */
	public static FenceEffect of(List<StonithDevice> level) {
		List<FenceEffect> effects = level.stream().map(StonithDevice::effect).toList();
		return effects.isEmpty() || effects.contains(NONE) ? NONE
				: effects.contains(UNKNOWN) ? UNKNOWN : Collections.max(effects);
	}
}
