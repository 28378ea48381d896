package org.clusterwright.model.sbd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.text.CibValues;

/**
 * What a CIB expects of SBD, in seconds.
 *
 * @param fenceTimeout how long a fence device may take to write to the disks; empty if there is no such device
 * @param watchdogWait stonith-watchdog-timeout. With 0 nobody waits for a watchdog; below 0, for twice its timeout.
 */
public record SbdReliance(OptionalLong fenceTimeout, long watchdogWait) {
	public static final String FENCE_TIMEOUT = "stonith-timeout";
	public static final String WATCHDOG_WAIT = "stonith-watchdog-timeout";
	/** Pacemaker's. */
	public static final long DEFAULT_FENCE_TIMEOUT = 60;

	/** @param devices the parameters of each fence device that {@link #isAgent} accepts */
	public static SbdReliance of(Map<String, String> properties, List<Map<String, String>> devices) {
		long general = seconds(properties, FENCE_TIMEOUT).orElse(DEFAULT_FENCE_TIMEOUT);
		return new SbdReliance(devices.stream()
				.mapToLong(device -> seconds(device, "pcmk_reboot_timeout").orElse(general)).min(),
				seconds(properties, WATCHDOG_WAIT).orElse(0L));
	}

	public static boolean isAgent(String agent) {
		return AgentNeeds.fencesThrough(agent, "sbd");
	}

	public static Optional<Long> seconds(Map<String, String> values, String name) {
		return FencingProperties.value(values, name)
				.flatMap(name.equals(WATCHDOG_WAIT) ? CibValues::watchdogWait : CibValues::millis)
				.map(millis -> Math.floorDiv(millis, 1000));
	}

	public boolean isAny() {
		return fenceTimeout.isPresent() || watchdogWait != 0;
	}

	/** Whether the survivors would go on before the watchdog has fired. */
	public boolean outruns(long watchdog) {
		return watchdogWait > 0 && watchdogWait < watchdog;
	}

	public static SbdReliance of(ResourceGraph cib) {
		Map<String, String> properties = new HashMap<>();
		for (String name : List.of(FENCE_TIMEOUT, WATCHDOG_WAIT)) {
			cib.property(name).ifPresent(value -> properties.put(name, value.value()));
		}
		return of(properties, cib.fencing().devices().stream()
				.filter(device -> isAgent(device.agent())).map(StonithDevice::parameters).toList());
	}
}
