/** Asks each node whether it could start each resource. The Python modules are the script that it runs. */
package org.clusterwright.status.readiness;
