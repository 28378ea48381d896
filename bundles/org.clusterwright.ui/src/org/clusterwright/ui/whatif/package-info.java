/** The What If view, and the {@link org.clusterwright.ui.whatif.Scenario} that it shares with a design's diagrams. */
package org.clusterwright.ui.whatif;
