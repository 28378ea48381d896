/** Editing any generated file in place: {@link TracedEdits} leads changed values back to the design by their trace. */
package org.clusterwright.formats.edits;
