/**
 * New machines describe themselves. {@code MachineReader} runs {@code machine.sh} on each and gets a {@code Machine};
 * {@code MachineAnswers} turns them into answers to the questions of {@code core.editing.start}, and says what it
 * assumed.
 */
package org.clusterwright.core.imports.machines;
