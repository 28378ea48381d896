/**
 * Moving a design to another stack. {@link Migration} edits the text, checks it on the new stack, and reports the difference. Anything without an equivalent
 * stays in the text, where the new stack's rules keep pointing at it.
 */
package org.clusterwright.core.editing.migrate;
