/** The state of resources and nodes that logs, a saved status and a live one all fill, and its one judge. */
package org.clusterwright.status.state;
