package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

	/** The sorted names of the package files in a directory. */
	static List<String> in(Path directory, Packaging.Format format) throws IOException {
		if (!Files.isDirectory(directory)) {
			throw new IOException(directory + (Files.exists(directory) ? " is not a directory" : ": no such directory") + "; --packages takes the directory that contains your " + format + " files");
		}
		try (Stream<Path> all = Files.list(directory)) {
			return all.map(f -> f.getFileName().toString()).filter(name -> name.endsWith(format.extension())).sorted(BundlePath.ORDER).toList();
		}
	}

	/** @throws IOException with a message for the user when it is no binary package */
	static Found read(Path file, Packaging.Format format) throws IOException {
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
