package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.output.write.FlushedDirectory;
import org.clusterwright.remote.local.LocalFiles;
import org.eclipse.core.runtime.IProgressMonitor;

/** A bundle as a tree on the disk: what {@code tar xzf} would make of its archive. */
public final class DirectoryTree {
	private static final int DIRECTORY_MODE = 0755;

	private DirectoryTree() {
	}

	/** Writes new files only, and adds what has to be flushed to {@code written}. */
	public static void write(Path top, Bundle bundle, long time, List<Path> written, IProgressMonitor monitor) throws IOException {
		List<Path> directories = new ArrayList<>();
		directories.add(Files.createDirectory(top));
		for (String directory : bundle.directories()) {
			directories.add(Files.createDirectory(inside(top, directory)));
		}
		FileTime stamp = FileTime.fromMillis(time * 1000);
		for (BundleEntry entry : bundle.entries()) {
			FlushedDirectory.checkCancelled(monitor);
			Path path = inside(top, entry.path());
			try (FileChannel channel = LocalFiles.of(path).create(path, entry.mode())) {
				setMode(path, entry.mode());
				OutputStream out = Channels.newOutputStream(channel);
				entry.writeTo(out, new ReadFiles());
			}
			Files.setLastModifiedTime(path, stamp);
			written.add(path);
		}
		for (Path directory : directories.reversed()) {
			setMode(directory, DIRECTORY_MODE);
			Files.setLastModifiedTime(directory, stamp);
		}
		written.addAll(directories);
	}

	private static void setMode(Path path, int mode) throws IOException {
		try {
			LocalFiles.of(path).setMode(path, mode);
		} catch (FileSystemException e) {
			throw new IOException("the file system does not support file modes; export archives instead (--format tar.gz)", e);
		}
	}

	private static Path inside(Path top, String relative) throws IOException {
		Path path = top.resolve(relative).normalize();
		if (!path.startsWith(top) || path.equals(top)) {
			throw new IOException("a path points outside the bundle: " + relative);
		}
		return path;
	}
}
