/**
 * Prometheus rules for ha_cluster_exporter, with the numbers of one design. {@link
 * org.clusterwright.core.runbook.monitoring.Monitoring} is the entry. The names of metrics and labels are those of the
 * exporter's releases 1.3.1 to 1.4.2.
 */
package org.clusterwright.core.runbook.monitoring;
