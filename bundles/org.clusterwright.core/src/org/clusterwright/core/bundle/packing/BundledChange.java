package org.clusterwright.core.bundle.packing;

import java.util.function.Function;

import org.clusterwright.core.document.Document;

/**
 * A change that bundles carry.
 *
 * @param earlier   what its way back installs
 * @param procedure writes its document for what the bundles carry
 */
public record BundledChange(EarlierVersion earlier, Function<PackingText, Document> procedure) {
	/** The directory of a bundle that has the earlier files and scripts. */
	public static final String BACK = "back";
	/** The document's last chapter. */
	public static final String GOING_BACK = "Going back";
}
