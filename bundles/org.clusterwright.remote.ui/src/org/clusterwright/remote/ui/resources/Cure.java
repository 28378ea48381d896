package org.clusterwright.remote.ui.resources;

/**
 * Advice as a button.
 *
 * @param label the verb
 * @param title the verb with what it acts on
 * @param open  shows what would be done, and changes nothing by itself
 */
public record Cure(String label, String title, Runnable open) {
}
