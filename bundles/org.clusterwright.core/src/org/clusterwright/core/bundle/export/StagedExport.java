package org.clusterwright.core.bundle.export;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.DirectoryTree;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.files.TreeScan;
import org.clusterwright.core.files.WorkDirectory;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.clusterwright.remote.local.LocalFiles;
import org.eclipse.core.runtime.IProgressMonitor;

/**
 * Files and directories of an export on their way into a directory: all are written and flushed in a hidden directory there, then they take their places in one step. Whatever stops the
 * work, all that was there before stays, or all of it is replaced.
 */
final class StagedExport implements AutoCloseable {
	private static final String PREFIX = ".clusterwright-export-";
	private static final int BUFFER = 64 * 1024;

	private final WorkDirectory stage;
	private final String name;
	private final int mode;
	private final List<Path> written = new ArrayList<>();

	private StagedExport(WorkDirectory stage, String name, int mode) {
		this.stage = stage;
		this.name = name;
		this.mode = mode;
	}

	/** To be called by one program at a time. {@code mode} is that of the archives. */
	static StagedExport begin(Path directory, int mode) throws IOException {
		String name = PREFIX + ProcessHandle.current().pid();
		WorkDirectory stage = WorkDirectory.make(directory.toRealPath().resolve(name));
		Files.createDirectory(stage.path().resolve(WorkDirectory.NEW));
		return new StagedExport(stage, name, mode);
	}

	/** Clears what runs that were killed have left. */
	static void clearLeftovers(Path directory) throws IOException {
		List<Path> left;
		try (Stream<Path> all = Files.list(directory)) {
			left = all.filter(StagedExport::isLeftover).toList();
		}
		for (Path one : left) {
			Optional<WorkDirectory> ours = WorkDirectory.takeOver(one);
			if (ours.isPresent()) {
				try (WorkDirectory stage = ours.get()) {
					new StepwiseSwitchover(stage).recover();
				}
			}
		}
	}

	/** Whether a hidden directory is of a process that does not live any more, or of an earlier export of this one. */
	static boolean isLeftover(Path path) {
		String name = path.getFileName().toString();
		if (!name.startsWith(PREFIX) || !name.substring(PREFIX.length()).matches("[0-9]{1,10}")) {
			return false;
		}
		long process = Long.parseLong(name.substring(PREFIX.length()));
		return process == ProcessHandle.current().pid() || ProcessHandle.of(process).isEmpty();
	}

	/** What writes one file. */
	@FunctionalInterface
	interface Body {
		void writeTo(OutputStream out) throws IOException;
	}

	/** Where a file can be put that will be called this. */
	Path path(String name) {
		return stage.path().resolve(WorkDirectory.NEW).resolve(name);
	}

	/** Writes a new file; {@code name} is a path below the directory whose parents are there. */
	void file(String name, Body body) throws IOException {
		Path path = path(name);
		try (FileChannel channel = LocalFiles.of(path).create(path, mode)) {
			OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER);
			body.writeTo(out);
			out.flush();
		}
		setMode(path, mode);
		written.add(path);
	}

	/** Writes a bundle without directories or programs, so that it needs no modes. */
	void folder(Bundle bundle, ReadFiles read) throws IOException {
		Path folder = Files.createDirectory(path(bundle.top()));
		setMode(folder, 0755);
		for (BundleEntry entry : bundle.entries()) {
			file(bundle.top() + "/" + entry.path(), out -> entry.writeTo(out, read));
		}
		written.add(folder);
	}

	/** A path in a new private directory, for a library that creates its file itself. */
	Path scratch(String name) throws IOException {
		Path directory = path(".scratch");
		LocalFiles.of(directory).createPrivateDirectory(directory);
		return directory.resolve(name);
	}

	private static void setMode(Path path, int mode) throws IOException {
		try {
			LocalFiles.of(path).setMode(path, mode);
		} catch (FileSystemException e) {
			// A memory stick has no modes; what matters is inside the archive.
		}
	}

	/** Writes a bundle as a tree; {@code time} is that of its files and directories, in seconds since 1970. */
	void tree(Bundle bundle, long time, IProgressMonitor monitor) throws IOException {
		DirectoryTree.write(path(bundle.top()), bundle, time, written, monitor);
	}

	/**
	 * Puts what was written in its place.
	 *
	 * @param before what has been there so far, by the names of what is new and of what goes
	 */
	void commit(Map<String, TreeScan> before) throws IOException {
		written.add(stage.path().resolve(WorkDirectory.NEW));
		FlushedDirectory.flushAll(written);
		// While places change, others read through it what they may read.
		stage.letPass();
		new Switchover(stage, name).replace(before);
	}

	@Override
	public void close() throws IOException {
		stage.close();
	}
}
