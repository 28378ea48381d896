/**
 * The running nodes of a design. A {@code LiveCluster} is either the one at the site or the practice cluster; it has a {@code LiveNode} for each node, with two persistent connections. {@code ClusterLogin} says
 * how a node is reached, {@code NodeLogs} reads or follows its logs, and {@code EventElement} maps an event to its element in the design.
 * <p>
 * {@code FollowedLog} sends {@code follow.sh} with the command and says which byte it has read last, and so loses and repeats nothing over rotations and lost connections.
 */
package org.clusterwright.status.live;
