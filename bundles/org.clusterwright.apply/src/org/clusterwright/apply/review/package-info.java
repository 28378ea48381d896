/**
 * What a colleague needs to review a plan: its changes in the design's words, and what it undoes of other people's
 * work. {@link org.clusterwright.apply.review.Reviewer} puts it together.
 */
package org.clusterwright.apply.review;
