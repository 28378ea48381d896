/**
 * The fields, tables and sections of form pages; the pages are in {@code pages}. See {@code docs/develop/extending.md}.
 * <p>
 * A page shows the last state of the text that could be read, and keeps names of elements ({@code ElementPath}), never elements. A field shows a {@code Property} and asks the session to change the text. Undo is the document's; what is
 * typed and not applied yet comes first.
 */
package org.clusterwright.ui.editor.forms;
