/**
 * Every command in every state. The product is a black box here: it sends its scripts to a model of a cluster
 * (ModelShells), which answers from its state (NodeAnswers) and carries out the commands (NodeCommands). Checker and
 * Outcomes judge the model's truth by the consent that the plan has asked for.
 *
 * <p>The model leaves out cman, remote nodes, DRBD's own quorum, external metadata, and how long an operation takes.
 */
package org.clusterwright.tests.states;
