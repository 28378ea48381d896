/**
 * The command line: {@code Main} chooses a {@code Verb}, one class per command. See docs/develop/extending.md.
 */
package org.clusterwright.core.cli;
