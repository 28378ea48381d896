package org.clusterwright.core.bundle.packing;

import java.util.function.Function;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.ScriptedDocument;

/**
 * A change that bundles carry.
 *
 * @param earlier   what its way back installs
 * @param procedure writes its document for what the bundles carry
 * @param scripted  the same, with the steps of next.sh
 */
public record BundledChange(EarlierVersion earlier, Function<PackingText, Document> procedure,
		Function<PackingText, ScriptedDocument> scripted) {
	/** The directory of a bundle that has the earlier files and scripts. */
	public static final String BACK = "back";

	public static BundledChange scripted(EarlierVersion earlier, Function<PackingText, ScriptedDocument> scripted) {
		return new BundledChange(earlier, packing -> scripted.apply(packing).document(), scripted);
	}
}
