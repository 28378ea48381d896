package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The file operations that differ between systems. Modes are those of POSIX. Windows keeps one thing of a mode: a file
 * that not everybody may read is its owner's alone. Other files there get the access list of their folder.
 */
public interface LocalFiles {
	int PRIVATE = 0600;

	/** A change to the disk. */
	@FunctionalInterface
	interface Change {
		void make() throws IOException;
	}

	static LocalFiles of(Path path) {
		return LocalMachine.of(path).files();
	}

	/** A path as nodes, archives and markers write it. */
	static String withSlashes(Path path) {
		return path.toString().replace(path.getFileSystem().getSeparator(), "/");
	}

	/** Those of a link are its own. */
	FileFacts facts(Path path) throws IOException;

	/** As {@link #facts(Path)}, through the open parent where the system can. */
	FileFacts facts(DirectoryStream<Path> parent, Path path) throws IOException;

	/** Opens a new file for writing. At no moment does it let others do more than the mode does. */
	FileChannel create(Path file, int mode) throws IOException;

	/** Opens a new file for writing that nobody can read who cannot read the old one. */
	FileChannel createSuccessor(Path file, Path old) throws IOException;

	/** An empty private file in the same folder, to be renamed when it is complete. */
	default Path createPrivateBeside(Path file) throws IOException {
		Path part = file.resolveSibling("." + file.getFileName() + "."
				+ Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".part");
		create(part, PRIVATE).close();
		return part;
	}

	void createPrivateDirectory(Path directory) throws IOException;

	/** Makes and holds a directory in which files are prepared for its parent. */
	HeldDirectory createWorkDirectory(Path directory) throws IOException;

	/** Holds a directory that an earlier process made. */
	HeldDirectory hold(Path directory) throws IOException;

	/** Gives a directory, or a file from {@link #create}, exactly its mode, whatever the umask. */
	void setMode(Path path, int mode) throws IOException;

	/** Whether a file is as {@link #create} and {@link #setMode} leave it. */
	boolean hasMode(Path file, int mode) throws IOException;

	/** Keeps who may use a file or directory, as far as this user can. */
	void copyAccess(Path from, Path to) throws IOException;

	/** @throws IOException with advice, unless a secrets file is this user's alone */
	void requirePrivate(Path file) throws IOException;

	/**
	 * Empty only if every user of this machine is known to be able to read a file, or to list a directory.
	 *
	 * @param real an absolute path without links
	 */
	Optional<String> whyNotPublic(Path real) throws IOException;

	/** Whether a name is that of a pipe from the user's shell. */
	boolean isShellPipe(String name);

	/** Whether a path is a link to {@code real} that another user has put there. */
	boolean isForeignLink(Path path, Path real) throws IOException;

	/** Why these paths, written with slashes, cannot all be stored below one directory. */
	Optional<String> whyNotStorable(Collection<String> paths);

	/** A mount point or junction at a directory or below it. */
	Optional<String> mountPoint(Path directory) throws IOException;

	/** @throws FileSystemException if another program keeps the path, or anything below it, from being replaced */
	void requireReplaceable(Path path) throws IOException;

	/** Renames in one step, also over a file. */
	void rename(Path from, Path to) throws IOException;

	/** Whether {@link #rename} also replaces an empty directory, and a link to a directory. */
	boolean renamesOverDirectories();

	/** Lets two absolute paths change places in one step. False, with nothing changed, where that cannot be done. */
	boolean exchange(Path one, Path other);

	/** Deletes a file, a link or an empty directory, even a read-only one. */
	void delete(Path path) throws IOException;

	/** Makes what a file holds, or a directory's list of names, survive a power cut. */
	void flush(Path path) throws IOException;

	/**
	 * Empty while another process has the lock. It ends with its process at the latest; closing it deletes the file.
	 *
	 * @param create makes the file so that every user can open it, for systems that lock only existing files
	 */
	Optional<Closeable> tryLock(Path file, Change create) throws IOException;

	/** Loads the native calls, which is slow, so that a second processor can do it. */
	void prepare();
}
