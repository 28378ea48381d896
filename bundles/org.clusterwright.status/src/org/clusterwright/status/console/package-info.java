/** Finds the node that runs a guest, and opens the guest's serial console or screen. */
package org.clusterwright.status.console;
