package org.clusterwright.practice;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/**
 * Something that the simulated hardware or a stand-in did.
 *
 * @param millis  since 1970
 * @param node    the node that it happened to, or empty
 * @param subject the BMC or PDU that switched, the part that failed, or the resource; empty for what was done by hand
 * @param by      the node that asked the BMC or PDU, or empty
 * @param text    all of it as a sentence, without a period
 */
public record Event(long millis, Kind kind, String node, String subject, String by, String text) {
	public enum Kind {
		POWER_OFF, POWER_ON, OUTLET_OFF, OUTLET_ON, BOOTED, HUNG, FAILED, HEALED, STARTED, STOPPED, MIGRATED,
		/** A resource was to start on a node that does not have its disk. */
		REFUSED,
		/** A guest or another resource that is not a clone was started while it still ran on another node. */
		RAN_TWICE
	}

	/** With the local time in front. */
	public String line() {
		return DateTimeFormatter.ofPattern("HH:mm:ss").format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault())) + "  " + text;
	}
}
