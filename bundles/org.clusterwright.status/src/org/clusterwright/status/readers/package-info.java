/**
 * The only readers of crm_mon's XML ({@code CrmMon}) and of DRBD's state ({@code DrbdState}). Status, operate and apply
 * share them. An error or a cut-off answer gives no result, so that it cannot pass for a cluster without problems.
 */
package org.clusterwright.status.readers;
