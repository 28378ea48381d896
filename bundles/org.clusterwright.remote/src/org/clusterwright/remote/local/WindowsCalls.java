package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What {@link WindowsFiles} needs from the system itself. */
public interface WindowsCalls {
	/** That of a link is its own. */
	Object identity(Path path) throws IOException;

	/** Makes and holds a file whose access list names only this user, and inherits nothing. */
	Closeable createPrivate(Path file) throws IOException;

	void createPrivateDirectory(Path directory) throws IOException;

	/** Makes and holds a file with the access list of another. */
	Closeable createLike(Path file, Path old) throws IOException;

	/** What is in a directory inherits its new list. */
	void copyAccessList(Path from, Path to) throws IOException;

	/** The owner's name, unless that is this user, the administrators or the system, or the disk knows no owners. */
	Optional<String> otherOwner(Path path) throws IOException;

	/** Who has access, besides this user, the administrators and the system. */
	List<String> otherUsers(Path path) throws IOException;

	/** Whether a program has it open and lets nobody rename or delete it. */
	boolean isHeld(Path path);

	/** Keeps a directory from being renamed or deleted. */
	Closeable hold(Path directory) throws IOException;

	/** Opens or makes a file that nobody else can open, and that goes when it is closed. Empty if it is open. */
	Optional<Closeable> openAlone(Path file) throws IOException;

	/** Replaces a file, but no directory. Fails if either, or anything below, is open. */
	void rename(Path from, Path to) throws IOException;

	/** Also a read-only file. */
	void delete(Path path) throws IOException;
}
