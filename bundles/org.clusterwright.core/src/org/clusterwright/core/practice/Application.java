package org.clusterwright.core.practice;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.ServiceDisk;

/**
 * A resource agent that can run for real on the nodes, with what it starts.
 *
 * @param agent     as pcs writes it
 * @param server    absent for a systemd unit that the design brings along
 * @param disks     the file systems of its services
 * @param databases those of its databases that are not on one of these
 * @param paths     the programs and configuration files that its resources name
 */
record Application(String agent, Optional<Server> server, List<ServiceDisk> disks, List<NodeDatabase> databases,
		List<String> paths) {
	/** Whether it copies its data to the other nodes by itself. */
	boolean replicates() {
		return databases.stream().anyMatch(database -> database.replicationUser().isPresent());
	}
}
