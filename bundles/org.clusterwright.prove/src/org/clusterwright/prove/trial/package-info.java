/**
 * Runs tests from the test plan on the running cluster: a {@code TestRecording} records events with their times and whether they match the plan; a {@code TestReport} keeps the results next to the design.
 */
package org.clusterwright.prove.trial;
