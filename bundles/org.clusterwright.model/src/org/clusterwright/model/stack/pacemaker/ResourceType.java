package org.clusterwright.model.stack.pacemaker;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.model.catalog.ResourceAgents;

/**
 * How a resource type of the design runs under Pacemaker.
 *
 * @param agent       {@code ocf:heartbeat:IPaddr2} or {@code systemd:smb}; absent where the resource names its agent, or needs none
 * @param nativeNames the agent's parameter for each key that is passed to it
 * @param defaults    parameters whose default in the agent is wrong on the distribution
 */
public record ResourceType(Optional<String> agent, Timing timing, Map<String, String> nativeNames, Map<String, String> defaults, ResourceAgents.ResourceAgent language) {
	/** The timeouts and the monitor interval that the agent advises, with their unit. */
	public record Timing(String start, String stop, String interval, String monitor) {
		/** What Pacemaker advises for systemd units. */
		public static final Timing UNIT = new Timing("100s", "100s", "60s", "100s");
	}

	public ResourceType {
		nativeNames = Map.copyOf(nativeNames);
		defaults = Collections.unmodifiableMap(new TreeMap<>(defaults));
	}
}
