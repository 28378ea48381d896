/**
 * New designs, for the wizard and the {@code new} command.
 * <p>
 * {@link NewDesign} builds a model from a map of answers and asks each {@link Question} at the point where it needs it. The wizard therefore shows exactly the
 * questions that matter for the answers so far. To add one, ask it in the theme's class and give it a label and a help text in {@code questions.properties}.
 * Answers are judged by the ordinary rules; {@link NewDesignReview} leads from each problem back to its question.
 */
package org.clusterwright.core.editing.start;
