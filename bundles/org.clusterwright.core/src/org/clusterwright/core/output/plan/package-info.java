/**
 * The generated files of every node, computed once from a design for the preview, generate, export and the runbook.
 */
package org.clusterwright.core.output.plan;
