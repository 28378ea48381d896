/** Becoming root on a node, for commands that only read. */
package org.clusterwright.remote.sudo;
