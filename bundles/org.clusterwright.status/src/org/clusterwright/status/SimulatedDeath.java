package org.clusterwright.status;

import java.util.List;
import java.util.Optional;

/**
 * What a node's crm_simulate expects after that node's own death, from {@code failover} in {@code probe.sh}.
 *
 * @param tieBreaker corosync's {@code auto_tie_breaker_node}; empty if it is not set
 * @param cib        the node's time zone in one line, and then its CIB without parameters
 */
record SimulatedDeath(MonitorReport before, MonitorReport after, String tieBreaker, String cib) {
	/** Absent unless the answer is complete. */
	static Optional<SimulatedDeath> of(Answer answer) {
		List<String> parts = List.of(answer.text().split("(?m)^==$", -1));
		if (answer.code() != 0 || parts.size() != 4) {
			return Optional.empty();
		}
		String tieBreaker = parts.get(0).lines().filter(line -> line.startsWith("quorum.auto_tie_breaker_node "))
				.map(line -> line.substring(line.indexOf('=') + 1).strip()).findFirst().orElse("");
		return MonitorReport.ofResources(parts.get(1)).flatMap(before -> MonitorReport.ofResources(parts.get(2))
				.map(after -> new SimulatedDeath(before, after, tieBreaker, parts.get(3).strip())));
	}
}
