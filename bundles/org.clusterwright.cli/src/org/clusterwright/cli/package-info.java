/** The command line: one class for each command, and those that print their results. */
package org.clusterwright.cli;
