/**
 * Imports into an existing design.
 * <p>
 * Two designs can describe one cluster in different words, so their texts are never compared. {@link Evidence} compares the facts of the source files with
 * the facts of the files that the design generates. {@link ModelEdits} (from the imported design) and {@link FormatEdits} (from the editable formats) suggest
 * small edits. {@link EditSearch} tries each on a {@link WorkingCopy} and keeps those that resolve a mismatch without causing another. A suggestion that no
 * source file supports is therefore never offered. {@link DesignMerge} is the entry point.
 */
package org.clusterwright.core.imports.merge;
