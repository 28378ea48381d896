package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Files with access lists, which cannot be replaced while they are open. */
final class WindowsFiles implements LocalFiles {
	private static final int OTHERS_READ = 04;
	/** Virus scanners and the search index open every new file for a moment. The pauses double, to 1.3 s in all. */
	private static final long FIRST_PAUSE_MILLIS = 10;
	private static final long LAST_PAUSE_MILLIS = 640;

	private final WindowsCalls calls;

	WindowsFiles(WindowsCalls calls) {
		this.calls = calls;
	}

	@Override
	public FileFacts facts(Path path) throws IOException {
		BasicFileAttributes attributes = attributes(path);
		boolean isLink = attributes.isSymbolicLink() || isJunction(path, attributes);
		return new FileFacts(!isLink && !attributes.isDirectory(), !isLink && attributes.isDirectory(),
				attributes.isDirectory() ? 0755 : 0644, calls.identity(path), attributes.size(),
				attributes.lastModifiedTime());
	}

	private static BasicFileAttributes attributes(Path path) throws IOException {
		return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
	}

	/** Java takes a junction for a directory. Folders in cloud storage are reparse points too, but lead nowhere. */
	private static boolean isJunction(Path path, BasicFileAttributes attributes) throws IOException {
		return attributes.isOther() && (!Files.exists(path)
				|| !path.toRealPath().equals(path.toAbsolutePath().getParent().toRealPath().resolve(path.getFileName()))
				|| !Files.getFileStore(path).equals(Files.getFileStore(path.toAbsolutePath().getParent())));
	}

	@Override
	public FileFacts facts(DirectoryStream<Path> parent, Path path) throws IOException {
		return facts(path);
	}

	@Override
	public FileChannel create(Path file, int mode) throws IOException {
		requireStorable(file);
		if ((mode & OTHERS_READ) != 0) {
			return FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
		}
		return openNew(file, calls.createPrivate(file));
	}

	@Override
	public FileChannel createSuccessor(Path file, Path old) throws IOException {
		return openNew(file, calls.createLike(file, old));
	}

	/** Java cannot take over a handle. While that is open, the name still leads to the same file. */
	private static FileChannel openNew(Path file, Closeable handle) throws IOException {
		try (handle) {
			return FileChannel.open(file, StandardOpenOption.WRITE);
		}
	}

	@Override
	public void createPrivateDirectory(Path directory) throws IOException {
		calls.createPrivateDirectory(directory);
	}

	/** It is not private: a file keeps what it has inherited when it is moved out, and must suit its new folder. */
	@Override
	public HeldDirectory createWorkDirectory(Path directory) throws IOException {
		Files.createDirectory(directory);
		Closeable handle = calls.hold(directory);
		// A file server may give it any owner.
		return new Held(this, directory, facts(directory).isDirectory(), handle);
	}

	@Override
	public HeldDirectory hold(Path directory) throws IOException {
		// On a share, its process may be alive on another machine.
		boolean isAbandoned = !calls.isHeld(directory);
		Closeable handle = calls.hold(directory);
		return new Held(this, directory,
				isAbandoned && facts(directory).isDirectory() && calls.otherOwner(directory).isEmpty(), handle);
	}

	private record Held(LocalFiles files, Path path, boolean isOurs, Closeable handle) implements HeldDirectory {
		@Override
		public Path parent() {
			return path.getParent();
		}

		@Override
		public void delete() throws IOException {
			close();
			files.delete(path);
		}

		@Override
		public void close() throws IOException {
			handle.close();
		}
	}

	@Override
	public void setMode(Path path, int mode) {
		// The access list was settled when it was created.
	}

	@Override
	public boolean hasMode(Path file, int mode) throws IOException {
		return (mode & OTHERS_READ) != 0 || calls.otherUsers(file).isEmpty();
	}

	@Override
	public void copyAccess(Path from, Path to) throws IOException {
		calls.copyAccessList(from, to);
	}

	@Override
	public void requirePrivate(Path file) throws IOException {
		Optional<String> owner = calls.otherOwner(file.toRealPath());
		if (owner.isPresent()) {
			throw new IOException(file + " is owned by " + owner.get() + "; a secrets file must be owned by you");
		}
		List<String> others = calls.otherUsers(file.toRealPath());
		if (!others.isEmpty()) {
			throw new IOException(file + " gives access to " + String.join(", ", others)
					+ "; a secrets file must be yours alone. Run: icacls \"" + file + "\" /inheritance:r /grant:r \""
					+ System.getProperty("user.name") + ":F\" /remove:g \"" + String.join("\" \"", others) + "\"");
		}
	}

	@Override
	public Optional<String> whyNotPublic(Path real) {
		return Optional.of("on Windows it is not checked whether everybody may read " + real);
	}

	@Override
	public boolean isShellPipe(String name) {
		return false;
	}

	@Override
	public boolean isForeignLink(Path path, Path real) throws IOException {
		return Files.isSymbolicLink(path) && calls.otherOwner(path).isPresent()
				&& !calls.otherOwner(path).equals(calls.otherOwner(real));
	}

	@Override
	public Optional<String> whyNotStorable(Collection<String> paths) {
		return WindowsNames.whyNotStorable(paths);
	}

	private void requireStorable(Path path) throws FileSystemException {
		Optional<String> problem = whyNotStorable(List.of(path.getFileName().toString()));
		if (problem.isPresent()) {
			throw new FileSystemException(path.toString(), null, problem.get());
		}
	}

	@Override
	public Optional<String> mountPoint(Path directory) throws IOException {
		return tree(directory).entrySet().stream().filter(Map.Entry::getValue)
				.map(junction -> junction.getKey().toString()).findFirst();
	}

	/** A path and all below it, each with whether it is a junction. Those are not entered. */
	private static Map<Path, Boolean> tree(Path top) throws IOException {
		Map<Path, Boolean> found = new TreeMap<>();
		try {
			BasicFileAttributes attributes = attributes(top);
			found.put(top, isJunction(top, attributes));
			if (attributes.isDirectory() && !found.get(top)) {
				try (Stream<Path> entries = Files.list(top)) {
					for (Path entry : entries.toList()) {
						found.putAll(tree(entry));
					}
				}
			}
		} catch (NoSuchFileException e) {
			// What is not there is in nobody's way.
		}
		return found;
	}

	@Override
	public void requireReplaceable(Path path) throws IOException {
		for (Path one : tree(path).keySet()) {
			patiently(() -> requireNotHeld(one));
		}
	}

	private void requireNotHeld(Path path) throws FileSystemException {
		if (calls.isHeld(path)) {
			throw new FileSystemException(path.toString(), null,
					path + " is open in another program; close it there and try again");
		}
	}

	@Override
	public void rename(Path from, Path to) throws IOException {
		requireStorable(to);
		try {
			patiently(() -> calls.rename(from, to));
		} catch (AccessDeniedException e) {
			requireNotHeld(to);
			// Windows has one error code for both.
			throw new AccessDeniedException(to.toString(), null,
					"a file is open in another program, or you have no permission to replace it");
		}
	}

	private static void patiently(Change change) throws IOException {
		for (long pause = FIRST_PAUSE_MILLIS; pause <= LAST_PAUSE_MILLIS; pause *= 2) {
			try {
				change.make();
				return;
			} catch (NoSuchFileException e) {
				throw e;
			} catch (FileSystemException e) {
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
			}
		}
		change.make();
	}

	@Override
	public boolean renamesOverDirectories() {
		return false;
	}

	@Override
	public boolean exchange(Path one, Path other) {
		return false;
	}

	@Override
	public void delete(Path path) throws IOException {
		patiently(() -> calls.delete(path));
	}

	/** Java cannot open a directory here. NTFS keeps a journal of names. */
	@Override
	public void flush(Path path) throws IOException {
		if (!Files.isDirectory(path)) {
			patiently(() -> {
				try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
					channel.force(true);
				}
			});
		}
	}

	@Override
	public Optional<Closeable> tryLock(Path file, Change create) throws IOException {
		if (Files.isDirectory(file) || Files.isSymbolicLink(file)) {
			throw new IOException(file + " is in the way; remove it");
		}
		AtomicReference<Optional<Closeable>> lock = new AtomicReference<>();
		// Access is denied while the file of the last holder is being deleted.
		patiently(() -> lock.set(calls.openAlone(file)));
		return lock.get();
	}

	@Override
	public void prepare() {
		// The console has loaded JNA, and linking a call is quick.
	}
}
