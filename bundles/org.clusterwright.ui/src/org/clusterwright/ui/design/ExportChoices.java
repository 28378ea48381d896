package org.clusterwright.ui.design;

import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.core.bundle.BundleFormat;

/**
 * What the user chose for the last export of a design. It holds paths, and never a secret.
 *
 * @param folder          has a folder for each exported version
 * @param since           the bundle or design that a change started from; empty for a first installation
 * @param collected       the collected folder for a first installation
 * @param collectedChange that for a change, which is another because collecting deletes what is no longer needed
 * @param sources         the file with the repositories to collect from
 * @param also            more packages to collect, as they were typed
 * @param isOnline        whether the nodes can download their packages
 */
public record ExportChoices(Optional<Path> folder, BundleFormat format, Optional<Path> since, Optional<Path> collected,
		Optional<Path> collectedChange, Optional<Path> sources, String also, boolean isSealed,
		Optional<Path> signingKey, boolean isOnline) {
}
