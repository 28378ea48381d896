package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.local.LocalFiles;

/**
 * Follows the links in a collected folder. The folder may come from somebody else, whose links must not put this user's
 * private files into a bundle.
 */
final class FolderLinks {
	private final Path folder;
	private final Path realFolder;
	private final SortedSet<String> warnings = new TreeSet<>();

	FolderLinks(Path folder) throws IOException {
		this.folder = folder;
		realFolder = folder.toRealPath();
	}

	/** The links so far that leave the folder or lead nowhere, in sentences without a full stop. */
	List<String> warnings() {
		return List.copyOf(warnings);
	}

	/**
	 * The real path of a file or directory, or empty if there is neither.
	 *
	 * @param path relative to the folder
	 * @throws IOException if it is outside the folder, and not everybody may read it
	 */
	Optional<Path> follow(Path path) throws IOException {
		Path written = folder;
		Path real = realFolder;
		String link = "";
		for (Path name : path) {
			written = written.resolve(name);
			Path next = real.resolve(name);
			try {
				real = next.toRealPath();
			} catch (AccessDeniedException e) {
				throw Files.isSymbolicLink(next)
						? refusal(describe(written, Files.readSymbolicLink(next)), "you may not read that")
						: e;
			} catch (FileSystemException e) {
				if (Files.isSymbolicLink(next)) {
					warnings.add(describe(written, Files.readSymbolicLink(next)) + ", where there is no file");
				}
				return Optional.empty();
			}
			if (!real.equals(next) && !real.startsWith(realFolder)) {
				link = describe(written, real) + ", outside the folder";
				warnings.add(link);
			}
		}
		if (!real.startsWith(realFolder)) {
			Optional<String> reason = LocalFiles.of(real).whyNotPublic(real);
			if (reason.isPresent()) {
				throw refusal(link, reason.get());
			}
		}
		return Optional.of(real).filter(found -> Files.isRegularFile(found) || Files.isDirectory(found));
	}

	static String describe(Path link, Path target) {
		return VisibleText.of("the link " + link + " leads to " + target);
	}

	private static IOException refusal(String link, String reason) {
		return new IOException(link + ", and " + VisibleText.of(reason)
				+ ". Remove the link, or put a copy in its place if the nodes are to get that");
	}
}
