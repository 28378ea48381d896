/**
 * The Logs view. {@code status.logs} reads, merges, filters and interprets the lines; this package displays them.
 * <p>
 * {@code OpenLogs} has the open logs and reports changes on the UI thread, several at a time. {@code LineList} shows lines by number and reads only those on the screen, so it does not
 * matter how many there are. {@code Timeline} and {@code StoryPane} show a {@code History}, which {@code Newest} computes in the background.
 */
package org.clusterwright.remote.ui.logs;
