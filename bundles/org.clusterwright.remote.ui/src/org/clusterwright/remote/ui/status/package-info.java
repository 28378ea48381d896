/**
 * Displays the status of the running cluster: the Status view and the live layer over the picture ({@code PictureLayer}). The data comes from {@code status}; a {@code FollowedStatus} passes changes to the UI thread.
 */
package org.clusterwright.remote.ui.status;
