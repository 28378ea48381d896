/**
 * The status of the running cluster. {@code NodeWatch} sends {@code probe.sh} to a node, which queries the cluster software there and reports only changes; {@code Facts} has the parsed answers. A {@code ClusterStatus} puts the nodes side by
 * side and compares them with the design ({@code PlannedCluster}): one node alone cannot detect a split brain or a network partition. {@code Concern} has the messages, what they mean and what to do.
 * <p>
 * Hosts may send anything: parsers ignore what they do not know and never fail, and a hanging probe does not affect the others.
 */
package org.clusterwright.status;
