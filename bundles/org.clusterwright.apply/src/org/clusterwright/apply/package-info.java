/**
 * Changes a running cluster from its design. {@link ClusterChanges} is the entry point for the command line and the
 * desktop; docs/run/change.md is the manual.
 */
package org.clusterwright.apply;
