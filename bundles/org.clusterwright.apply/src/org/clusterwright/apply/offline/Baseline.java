package org.clusterwright.apply.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.ExportedDesign;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.practice.PracticeCluster;

/**
 * A design that a cluster may be running.
 *
 * @param name says in a sentence where it is from, such as "the last export"
 */
public record Baseline(String name, String text) {
	/**
	 * The last export and the practice cluster's design; if there is neither, the design as it was opened. It reads
	 * files, so it is not for the UI thread.
	 *
	 * @param bundles the directory that the design is exported to
	 */
	public static List<Baseline> known(ClusterLanguage language, Path design, Path bundles, String opened) {
		List<Baseline> known = Stream.concat(
				ExportedDesign.in(bundles, design).map(text -> new Baseline("the last export", text)).stream(),
				practiced(language, design).map(text -> new Baseline("the practice cluster", text)).stream()).toList();
		return known.isEmpty() ? List.of(opened(opened)) : known;
	}

	public static Baseline opened(String text) {
		return new Baseline("the design as it was opened", text);
	}

	private static Optional<String> practiced(ClusterLanguage language, Path design) {
		try {
			return PracticeCluster.of(design, () -> language).map(cluster -> cluster.plan().text());
		} catch (IOException e) {
			// The outlook names the baseline that it has used instead.
			return Optional.empty();
		}
	}
}
