/** Predictions of {@code model.failure} as they are shown: the matrix of all failures, JSON, and an overlay for diagrams. */
package org.clusterwright.core.diagram.whatif;
