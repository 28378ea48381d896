/**
 * The catalog of the edits that the forms offer. The pages make their menus and dialogs from it, and EditWalkTest draws
 * its edits from it.
 */
package org.clusterwright.core.editing.forms;
