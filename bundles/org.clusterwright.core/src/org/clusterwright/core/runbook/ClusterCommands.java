package org.clusterwright.core.runbook;

/**
 * The everyday commands of a cluster stack.
 *
 * @param members   lists the nodes
 * @param count     prints a line {@code Nodes:} with their number
 * @param start     starts the cluster on this node
 * @param status    lists the services
 * @param startDrbd brings up all DRBD resources by hand
 * @param disable   stops the guest {@code NAME} and keeps it stopped
 */
public record ClusterCommands(String members, String count, String start, String stop, String status, String startDrbd, String drbdStatus, String disable) {
}
