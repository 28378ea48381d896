/** Connect to a Cluster: a window that shows a running cluster from one address, and can keep it as a design. */
package org.clusterwright.remote.ui.connect;
