/** What is asked about incidents, and the answer. The bundle evidence does the judging. */
package org.clusterwright.status.incidents;
