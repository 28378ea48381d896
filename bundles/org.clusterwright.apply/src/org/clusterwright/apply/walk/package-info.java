/** Follows the cluster through the steps of a plan, and finds what would not work between two of them. */
package org.clusterwright.apply.walk;
