package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.clusterwright.core.files.TreeScan;
import org.clusterwright.remote.local.LocalFiles;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.OperationCanceledException;

/** A directory of files written with exact modes, new files only, no link followed, and flushed to the disk. */
public final class FlushedDirectory {
	private static final int DIRECTORY_MODE = 0755;
	/** It has the sums of files with passwords, which tell whether a guess is right. */
	private static final int MARKER_MODE = 0600;
	private static final int FLUSHES_AT_ONCE = 16;

	private FlushedDirectory() {
	}

	/** Makes the tree that a comparison decided on: its new files, and what it takes from the old tree, which stays as it is. Returns false when the old tree is another one by now. */
	static boolean write(Path top, Path old, TreeComparison comparison, IProgressMonitor monitor) throws IOException {
		Set<Path> directories = new TreeSet<>();
		List<Path> written = new ArrayList<>();
		Files.createDirectory(top);
		directories.add(top);
		for (TreeFile file : comparison.fresh()) {
			checkCancelled(monitor);
			Path path = inside(top, file.relative());
			makeParents(path.getParent(), directories);
			written.add(writeNew(path, file.content(), file.mode()));
			monitor.worked(1);
		}
		for (Map.Entry<String, String> one : comparison.taken().entrySet()) {
			checkCancelled(monitor);
			Path path = inside(top, one.getValue());
			if (Files.isDirectory(old.resolve(one.getKey()), LinkOption.NOFOLLOW_LINKS)) {
				makeParents(path, directories);
			} else {
				makeParents(path.getParent(), directories);
				if (!take(old, one.getKey(), comparison.scan(), path)) {
					return false;
				}
			}
		}
		written.add(writeNew(top.resolve(TreeMarker.NAME), comparison.marker().text(), MARKER_MODE));
		for (Path directory : directories) {
			String relative = LocalFiles.withSlashes(top.relativize(directory));
			if (relative.isEmpty() ? Files.isDirectory(old, LinkOption.NOFOLLOW_LINKS) : comparison.scan().isDirectory(relative) && comparison.scan().isStill(relative, old.resolve(relative))) {
				LocalFiles.of(top).copyAccess(old.resolve(relative), directory);
			}
		}
		written.addAll(directories);
		flushAll(written);
		return true;
	}

	/**
	 * A second name for the same file costs nothing and keeps all there is to keep; a file of somebody else may not get one everywhere. Returns false when it is not the file that was compared:
	 * the path may lead elsewhere by now, to a file that the others here must not read.
	 */
	private static boolean take(Path old, String relative, TreeScan scan, Path to) throws IOException {
		Path from = old.resolve(relative);
		try {
			Files.createLink(to, from);
		} catch (NoSuchFileException e) {
			return false;
		} catch (FileSystemException | UnsupportedOperationException e) {
			Files.copy(from, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
			return scan.isStill(relative, from) && scan.isLike(relative, to);
		}
		return scan.isStill(relative, to);
	}

	/** Not SubMonitor: it wants OSGi, which the headless verbs go without. */
	public static void checkCancelled(IProgressMonitor monitor) {
		if (monitor.isCanceled()) {
			throw new OperationCanceledException();
		}
	}

	/** Many at a time: a disk answers forty requests together in the time of four one by one. */
	public static void flushAll(List<Path> paths) throws IOException {
		List<Future<?>> flushed = new ArrayList<>();
		try (ExecutorService threads = Executors.newFixedThreadPool(FLUSHES_AT_ONCE)) {
			for (Path path : paths) {
				flushed.add(threads.submit(() -> {
					flush(path);
					return null;
				}));
			}
		}
		for (Future<?> one : flushed) {
			if (one.state() == Future.State.FAILED) {
				throw new IOException(one.exceptionNow().getMessage(), one.exceptionNow());
			}
		}
	}

	/** Makes what a file or directory holds, or a directory's list of names, survive a power cut. */
	public static void flush(Path path) throws IOException {
		LocalFiles.of(path).flush(path);
	}

	static boolean isEmpty(Path directory) throws IOException {
		try (Stream<Path> entries = Files.list(directory)) {
			return entries.findFirst().isEmpty();
		}
	}

	/** The gate of names is NativePath; this is the second lock on the same door. */
	private static Path inside(Path top, String relative) throws IOException {
		Path path = top.resolve(relative).normalize();
		if (!path.startsWith(top) || path.equals(top)) {
			throw new IOException("a path points outside the tree: " + relative);
		}
		return path;
	}

	private static void makeParents(Path directory, Set<Path> made) throws IOException {
		if (made.contains(directory)) {
			return;
		}
		makeParents(directory.getParent(), made);
		makeDirectory(directory);
		made.add(directory);
	}

	private static void makeDirectory(Path directory) throws IOException {
		Files.createDirectory(directory);
		LocalFiles.of(directory).setMode(directory, DIRECTORY_MODE);
	}

	private static Path writeNew(Path path, byte[] content, int mode) throws IOException {
		try (FileChannel channel = LocalFiles.of(path).create(path, mode)) {
			ByteBuffer buffer = ByteBuffer.wrap(content);
			while (buffer.hasRemaining()) {
				channel.write(buffer);
			}
		}
		LocalFiles.of(path).setMode(path, mode);
		return path;
	}
}
