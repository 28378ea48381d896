/**
 * Creates a design from existing files. {@link ImportSources} and {@link SshSource} collect them, each format of the stack adds its own to a draft, {@link DesignImport} prints the
 * design, and {@link LineReport} checks it against the sources line by line.
 */
package org.clusterwright.core.imports;
