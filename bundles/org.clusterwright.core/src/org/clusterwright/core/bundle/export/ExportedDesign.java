package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundleArchive;
import org.clusterwright.core.bundle.BundleFormat;

/** The copy of a design in the bundles that were exported from it. */
public final class ExportedDesign {
	private ExportedDesign() {
	}

	/** From the newest bundle in a directory that has a design of this file name; empty if none can be read. */
	public static Optional<String> in(Path directory, Path design) {
		try (Stream<Path> files = Files.list(directory)) {
			return files.filter(ExportedDesign::isBundle)
					.sorted(Comparator.comparingLong((Path file) -> file.toFile().lastModified()).reversed())
					.map(bundle -> text(bundle, design.getFileName().toString())).filter(Optional::isPresent)
					.map(Optional::get).findFirst();
		} catch (IOException | UncheckedIOException e) {
			return Optional.empty();
		}
	}

	private static boolean isBundle(Path file) {
		String name = file.getFileName().toString();
		return !name.startsWith(".") && (Files.isDirectory(file) || Files.isRegularFile(file) && Stream
				.of(BundleFormat.values()).map(BundleFormat::suffix)
				.anyMatch(suffix -> !suffix.isEmpty() && name.endsWith(suffix)));
	}

	private static Optional<String> text(Path bundle, String name) {
		try {
			return BundleArchive.text(bundle, name);
		} catch (IOException e) {
			// Another bundle of the same export may be intact.
			return Optional.empty();
		}
	}
}
