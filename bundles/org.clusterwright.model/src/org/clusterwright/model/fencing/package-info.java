/** What can fence a node, by the rules of Pacemaker's fencer. */
package org.clusterwright.model.fencing;
