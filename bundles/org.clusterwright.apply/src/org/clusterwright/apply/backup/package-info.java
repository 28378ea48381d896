/** Takes a backup from the nodes, and stores it in a sealed file. A restore is a build, which the planner plans. */
package org.clusterwright.apply.backup;
