/**
 * Verdicts on incidents.
 * <ol>
 * <li>{@code LogEvidence} keeps the lines around trouble, whether or not a rule knows them. {@code Timeline} gives them
 * one clock, and each node one name.
 * <li>{@code NodeHistory}, {@code ResourceHistory} and {@code FaultHistory} cut them into stretches that have an end.
 * <li>{@code LossCause}, {@code ResourceFailure}, {@code FailedFencing} and {@code DaemonExit} find the {@code Cause}
 * that fits a stretch, and say how sure it is. {@code Clues} ranks the other lines, which are quoted and decide
 * nothing.
 * <li>{@code Diagnosis} arranges the verdicts for reading.
 * </ol>
 */
package org.clusterwright.evidence.incidents;
