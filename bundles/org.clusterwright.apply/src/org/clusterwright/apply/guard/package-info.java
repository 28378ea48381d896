/**
 * The questions that decide whether a dangerous act is safe, each answered once and from what the nodes say. The
 * readers that they share with status are in {@code status.readers}.
 */
package org.clusterwright.apply.guard;
