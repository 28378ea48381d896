/**
 * The Runbook view: the design's runbook beside the terminals. Commands are sent one line at a time, so the user sees each result before the next
 * line runs. {@code core.runbook.RunbookStep} decides which nodes may get a line.
 */
package org.clusterwright.remote.ui.runbook;
