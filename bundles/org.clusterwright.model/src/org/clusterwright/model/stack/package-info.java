/**
 * The stacks that a design can be for. All facts of one stack are in a package of its own.
 * <p>
 * docs/develop/extending.md lists the steps for a new stack.
 * <p>
 * Everybody else asks {@link org.clusterwright.model.effective.Stack}, and gets it from an {@code EffectiveCluster} or, for an element of a design, from {@link Stacks}. {@code StackRoomsTest} finds programs of a stack that are
 * named elsewhere in the code; messages and help are still written for {@code rhcs3}.
 */
package org.clusterwright.model.stack;
