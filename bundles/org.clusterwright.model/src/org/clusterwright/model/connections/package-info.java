/**
 * The real ends of the connections between nodes. A network's role only gives them their default addresses, so whoever
 * asks where traffic goes asks here.
 */
package org.clusterwright.model.connections;
