/** The lines that a user has added to generated files. */
package org.clusterwright.formats.lines;
