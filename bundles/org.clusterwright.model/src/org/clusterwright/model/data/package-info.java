/** Where servers, guests and LUNs keep their data, and which of the cluster's file systems holds it. */
package org.clusterwright.model.data;
