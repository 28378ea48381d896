package org.clusterwright.core.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.remote.local.LocalFiles;

/** Reads a folder, including the archives at its top. Links that lead out of it are not followed: in a copy of another machine they would point at this one's files. */
final class FolderSource extends SimpleFileVisitor<Path> {
	private static final int MAX_DEPTH = 30;
	private static final Pattern ARCHIVE = Pattern.compile("/[^/]+\\.(?:tar(?:\\.(?:gz|bz2|xz))?|tgz|tbz2?|txz|zip)");
	private static final Pattern SKIPPED = Pattern.compile("/(?:\\.git|\\.svn|proc/(?:[0-9]+|sys|irq))$");
	private static final Pattern NEEDED = Pattern.compile("/(?:etc|cluster|cib|corosync|drbd\\.d|lvm|backup|libvirt|qemu|sysconfig|network-scripts)$");

	private final Path top;
	private final SourceTree tree;

	private FolderSource(Path top, SourceTree tree) {
		this.top = top;
		this.tree = tree;
	}

	static void read(Path folder, SourceTree tree) throws IOException {
		Path top = folder.toRealPath();
		Files.walkFileTree(top, Set.of(), MAX_DEPTH, new FolderSource(top, tree));
	}

	@Override
	public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
		boolean skipped = !directory.equals(top) && (SKIPPED.matcher(entry(directory)).find()
				|| SourceTree.NOT_CONFIGURATION.contains(directory.getFileName().toString()) && Files.isDirectory(directory.resolveSibling("etc")));
		for (String exception : SourceTree.BELOW_VAR) {
			Path inner = directory.resolveSibling(exception);
			if (skipped && inner.startsWith(directory) && Files.isDirectory(inner) && inner.toRealPath().equals(inner)) {
				Files.walkFileTree(inner, Set.of(), 3, this);
			}
		}
		return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
	}

	@Override
	public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
		String entry = entry(file);
		try {
			if (attributes.isRegularFile() && isArchive(entry) && !isMachine()) {
				ArchiveSource.read(file, entry, tree);
			} else if (tree.wants(entry)) {
				read(file, entry);
			} else if (attributes.isSymbolicLink() && NEEDED.matcher(entry).find() && Files.isDirectory(file)) {
				tree.skip(entry, "links to folders are not followed; add the folder as a separate source");
			}
		} catch (FileSystemException e) {
			tree.skip(entry, unreadable(e));
		}
		return FileVisitResult.CONTINUE;
	}

	@Override
	public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
		if (file.equals(top)) {
			throw failure;
		}
		if (NEEDED.matcher(entry(file)).find()) {
			tree.skip(entry(file), unreadable(failure));
		}
		return FileVisitResult.CONTINUE;
	}

	/** Whether an entry is at the top and named like an archive. */
	static boolean isArchive(String entry) {
		return ARCHIVE.matcher(entry).matches();
	}

	/** Archives inside a root or an /etc are old backups. */
	private boolean isMachine() {
		return Files.isDirectory(top.resolve("etc")) || Files.isDirectory(top.resolve("sysconfig"));
	}

	private void read(Path file, String entry) throws IOException {
		if (!Files.isRegularFile(file) || !file.toRealPath().startsWith(top)) {
			tree.skip(entry, Files.isSymbolicLink(file) ? "a link to " + Files.readSymbolicLink(file) + ", which is not a file in this folder" : "not a regular file");
			return;
		}
		try (InputStream in = Files.newInputStream(file)) {
			tree.add(entry, tree.read(in));
		}
	}

	private static String unreadable(IOException failure) {
		return failure instanceof AccessDeniedException ? "permission denied" : "cannot be read";
	}

	private String entry(Path file) {
		return "/" + LocalFiles.withSlashes(top.relativize(file));
	}
}
