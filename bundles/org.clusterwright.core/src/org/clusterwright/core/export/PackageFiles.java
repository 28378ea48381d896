package org.clusterwright.core.export;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.model.effective.Packaging;

/** The user's own package files, which travel in {@code packages/} of each bundle. What they are is read from their headers, not from their names. */
final class PackageFiles {
	/** A package: the name of its file, and what it says of itself. */
	record Found(String file, PackageFacts facts) {
	}

	private PackageFiles() {
	}

	/** The packages in a directory in the order of their names. @throws IOException with a message for the user when one of them is no binary package */
	static List<Found> in(Path directory, Packaging.Format format, Predicate<String> isWanted) throws IOException {
		if (!Files.isDirectory(directory)) {
			throw new IOException(directory + (Files.exists(directory) ? " is not a directory" : ": no such directory") + "; --packages takes the directory that contains your " + format + " files");
		}
		List<Path> files;
		try (Stream<Path> all = Files.list(directory)) {
			files = all.filter(f -> f.getFileName().toString().endsWith(format.extension()) && isWanted.test(f.getFileName().toString())).sorted(Comparator.comparing(f -> f.getFileName().toString(), BundlePath.ORDER)).toList();
		}
		List<Found> found = new ArrayList<>();
		for (Path file : files) {
			found.add(read(file, format));
		}
		return List.copyOf(found);
	}

	private static Found read(Path file, Packaging.Format format) throws IOException {
		if (!Files.isRegularFile(file)) {
			throw new IOException(file + " is not a regular file");
		}
		PackageFacts facts;
		try {
			facts = switch (format) {
				case RPM -> RpmFacts.of(file);
				case DEB -> DebFacts.of(file);
			};
		} catch (FileSystemException e) {
			throw e;
		} catch (IOException e) {
			throw new IOException(file + " is not " + format.noun() + ", or it is damaged", e);
		}
		if (facts instanceof RpmFacts rpm && rpm.isSource()) {
			throw new IOException(file + " is a source package; use the binary package");
		}
		String name = file.getFileName().toString();
		String complaint = BundlePath.complaint(name).orElse(null);
		if (complaint != null) {
			throw new IOException("the name of " + file + " " + complaint);
		}
		return new Found(name, facts);
	}
}
