/**
 * Leads edits of generated files back to the design.
 * <p>
 * An {@code EditableFormat} compares the edited file with the generated one and names, change by change, how the design could say it. {@link EditableDesign} tries these on a model of its own, in rounds, until the generated file equals
 * the edited one byte for byte; only then is it proposed. A change that would reach other nodes or devices too is refused, with the reason and an offer.
 */
package org.clusterwright.core.editing.nativeedit;
