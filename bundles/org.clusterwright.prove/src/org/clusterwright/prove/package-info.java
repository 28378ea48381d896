/**
 * Runs the test plan on practice clusters. A {@code Bench} carries out a test and makes a {@code Recording}; the {@code Judge} decides from that alone whether it passed; a {@code Forecast} is what
 * was predicted. The {@code Prover} runs all tests side by side and repeats what a slow machine could have caused. The resulting {@code Proof} becomes a {@code ProofReport}, or JSON.
 */
package org.clusterwright.prove;
