/**
 * The acts that can harm a cluster. Each adds itself to a step together with its preconditions, its consent and its
 * way back, so no planner can leave those out. No other package spells their commands.
 */
package org.clusterwright.apply.act;
