/** Reads what sbd 1.5 keeps on a node and on its disks, and judges it for import, status, drift and apply alike. */
package org.clusterwright.model.sbd;
