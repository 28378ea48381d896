package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder in which each export has a folder of its own, so that no export replaces another. */
public record VersionFolders(Path root) {
	private static final Pattern NAME = Pattern.compile("version-([0-9]{1,18})(?:-([0-9]{1,9}))?");

	/** The folder for a new export, which does not exist yet: version-3, or else version-3-2, and so on. */
	public Path next(long version) {
		Path folder = root.resolve("version-" + version);
		for (int count = 2; Files.exists(folder, LinkOption.NOFOLLOW_LINKS); count++) {
			folder = root.resolve("version-" + version + "-" + count);
		}
		return folder;
	}

	/**
	 * The last export of the highest version. If there is none, this is the root, since the command line and earlier
	 * releases put the bundles there.
	 */
	public Path newest() {
		try (Stream<Path> entries = Files.list(root)) {
			return entries.filter(entry -> number(entry, 1) >= 0 && Files.isDirectory(entry))
					.max(Comparator.comparingLong((Path entry) -> number(entry, 1))
							.thenComparingLong(entry -> number(entry, 2)))
					.orElse(root);
		} catch (IOException | UncheckedIOException e) {
			// The export reports a folder that cannot be used.
			return root;
		}
	}

	/** Returns -1 if the name has no such number. */
	private static long number(Path folder, int group) {
		Matcher name = NAME.matcher(folder.getFileName().toString());
		return name.matches() && name.group(group) != null ? Long.parseLong(name.group(group)) : -1;
	}
}
