/**
 * The stacks that a design can be for. All facts of one stack are in a package of its own.
 * <p>
 * A new stack is a constant in {@code StackName}. The compiler then asks for its answers (here), its formats ({@code NativeFormats}) and its documents ({@code Manuals}). Its own checks are in {@code dsl.validation.NAME}, marked
 * {@code @ForStack} and listed in {@code StackRules}; its part of the bundle scripts is {@code core/export/scripts/platforms/NAME.sh}.
 * <p>
 * Everybody else asks {@link org.clusterwright.model.effective.Stack}, and gets it from an {@code EffectiveCluster} or, for an element of a design, from {@link Stacks}. {@code StackRoomsTest} finds programs of a stack that are
 * named elsewhere in the code; messages and help are still written for {@code rhcs3}.
 */
package org.clusterwright.model.stack;
