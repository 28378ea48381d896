/** The programs with which a node answers questions. Bundles ship them, and status and apply send them. */
package org.clusterwright.core.probes;
