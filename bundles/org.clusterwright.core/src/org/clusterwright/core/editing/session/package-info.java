/**
 * An open design. {@link ClusterSession} watches a document and publishes a {@link ClusterSnapshot}, with everything that follows from the text, 120 ms after the last key. Rules and plan are made at the same time, in the
 * background, and dropped when the text has moved on. An edit is worked out on a state of the text and made only if that is still the text; else it is worked out again.
 * <p>
 * What the text alone cannot tell, a {@link PlanCheck} adds to the findings: that something has another number than in the files written last, for instance.
 */
package org.clusterwright.core.editing.session;
