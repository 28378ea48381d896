/**
 * The changes to a design that the buttons of the forms make, without any user interface.
 */
package org.clusterwright.core.editing.edits;
