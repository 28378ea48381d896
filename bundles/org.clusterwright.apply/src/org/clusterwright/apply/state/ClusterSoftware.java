package org.clusterwright.apply.state;

import java.util.List;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.effective.Stack;

/**
 * What planning and drift need to know about the software that runs a cluster.
 *
 * @param hasCib             whether it is configured by a CIB and corosync.conf
 * @param hasUnits           whether systemd starts its daemons
 * @param changesStorage     whether apply changes its disks, DRBD and volumes
 * @param needsHigherVersion whether it only loads a configuration whose version is higher than the running one
 * @param namingFiles        those that may put a node in a cluster; the first that a node has counts
 * @param status             the command that shows the cluster
 */
public record ClusterSoftware(boolean hasCib, boolean hasUnits, boolean changesStorage, boolean needsHigherVersion,
		List<String> namingFiles, String status, String drbdStatus) {

	private static final String CLUSTER_CONF = "/etc/cluster/cluster.conf";
	private static final ClusterSoftware PACEMAKER = new ClusterSoftware(true, true, true, false,
			List.of("/etc/corosync/corosync.conf", CLUSTER_CONF), "crm_mon -1", "drbdadm status");
	private static final ClusterSoftware CMAN = new ClusterSoftware(false, false, false, true, List.of(CLUSTER_CONF),
			"clustat", "cat /proc/drbd");

	static ClusterSoftware of(Stack stack) {
		return stack.configuration().path().equals(Cib.PATH.text()) ? PACEMAKER : CMAN;
	}
}
