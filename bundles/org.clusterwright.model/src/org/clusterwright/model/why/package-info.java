/**
 * Says why a resource is stopped, not promoted, or on one node and not another, from a CIB with its status.
 * {@code Explainer} is the way in. {@code Obstacles} finds what keeps one resource off one node, and
 * {@code Dependencies} follows that through groups and constraints. The rules are from Pacemaker 2.1.5's scheduler.
 */
package org.clusterwright.model.why;
