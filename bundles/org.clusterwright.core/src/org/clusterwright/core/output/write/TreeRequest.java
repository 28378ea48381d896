package org.clusterwright.core.output.write;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Files on their way into a directory.
 *
 * @param cluster whose files they are; a directory holds those of one cluster
 * @param scope which files the run speaks for, by their paths below the directory: of the others an earlier run's are left as they are
 * @param edited what becomes of files that were edited by hand
 */
public record TreeRequest(Path directory, String cluster, List<TreeFile> files, Predicate<String> scope, Edited edited) {
	public enum Edited {
		/** They stay, and the design's text is not written there. */
		KEEP,
		/** They are replaced, and what was typed is put aside. */
		PUT_ASIDE
	}

	public TreeRequest {
		Objects.requireNonNull(directory);
		Objects.requireNonNull(cluster);
		Objects.requireNonNull(scope);
		Objects.requireNonNull(edited);
		files = List.copyOf(files);
	}
}
