package org.clusterwright.core.bundle.packing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.remote.local.LocalFiles;

/**
 * What a folder of packages, images and files holds for a packing list. All paths are those in a bundle.
 *
 * @param files    the real path of each on this machine
 * @param packages the files of each package, by its name
 * @param resolved the packages that were collected with their dependencies
 * @param sums     the SHA-256 of each file as it was collected
 * @param leftOut  the packages that no node can take, each with the reason
 * @param links    the links that leave the folder or lead nowhere, and slips in the user's own files, in sentences
 *                 without a full stop
 * @param contents what each of the user's own files is
 * @param modes    those of the user's own files, where the file system has not kept them
 */
public record CollectedItems(SortedMap<String, Path> files, Map<String, List<String>> packages, Set<String> resolved,
		Map<String, String> sums, List<String> leftOut, List<String> links, Map<String, SuppliedContent> contents,
		Map<String, Integer> modes) {
	public static final String PACKAGES = "packages/";
	/** After the name of a 32-bit package, which travels along but meets no need. */
	public static final String FOREIGN = ":i386";

	/** The files that were collected, and are gone. */
	public List<String> lost() {
		return sums.keySet().stream().filter(path -> path.startsWith(PACKAGES) && !files.containsKey(path)).sorted()
				.toList();
	}

	/** Without packages, and without other files than these. */
	public CollectedItems only(List<String> paths) {
		SortedMap<String, Path> kept = new TreeMap<>(files);
		kept.keySet().retainAll(paths);
		return new CollectedItems(kept, Map.of(), Set.of(), Map.of(), List.of(), List.of(), contents, modes);
	}

	public boolean hasPackages() {
		return !packages.isEmpty();
	}

	public boolean has(PackingItem item) {
		return item.isPackage() ? hasPackage(item.name()) : !pathsOf(item).isEmpty();
	}

	/** Another package may provide the name. */
	public boolean hasPackage(String name) {
		return packages.containsKey(name) || resolved.contains(name) && lost().isEmpty();
	}

	/** An image or a file has one. A directory has those below it. */
	public List<String> pathsOf(PackingItem item) {
		return item.file().stream().flatMap(file -> files.subMap(file, file + Character.MAX_VALUE).keySet().stream()
				.filter(path -> path.equals(file) || path.startsWith(file + "/"))).toList();
	}

	/**
	 * Reads every file.
	 *
	 * @throws IOException if one is not as it was collected
	 */
	public List<BundleEntry> entries(ReadFiles read) throws IOException {
		try {
			return List.copyOf(files.keySet()).parallelStream().map(path -> entry(path, read)).toList();
		} catch (UncheckedIOException e) {
			throw e.getCause();
		}
	}

	public SuppliedContent contentOf(String path) {
		return contents.getOrDefault(path, SuppliedContent.OTHER);
	}

	/** It may be a program. Its mode on this machine can only make it more private than its content does. */
	private int modeOfOwn(String path, Path file) throws IOException {
		// The file may have changed since, but a large one is not searched twice.
		boolean isSecret = contentOf(path).isSecret()
				|| Files.size(file) <= SuppliedContent.LARGEST_READ && SuppliedContent.of(file).isSecret();
		return modes.getOrDefault(path, LocalFiles.of(file).facts(file).mode()) & (isSecret ? 0700 : 0755);
	}

	private BundleEntry entry(String path, ReadFiles read) {
		Path file = files.get(path);
		try {
			// Apply reads the files long after their links were checked.
			if (!file.toRealPath().equals(file)) {
				throw new IOException(file + " has become a link to " + file.toRealPath() + "; check the folder");
			}
			BundleEntry entry = read.read(path, path.startsWith("supplied/") ? modeOfOwn(path, file) : 0644, file);
			if (!sums.getOrDefault(path, entry.sha256()).equals(entry.sha256())) {
				throw new IOException(file + " has changed since it was collected; collect again");
			}
			return entry;
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}
