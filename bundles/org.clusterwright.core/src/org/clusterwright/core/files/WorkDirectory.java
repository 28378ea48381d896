package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A hidden directory that only its maker can enter, beside a place that something is on its way to. Whoever may write there too can rename it and put a link under its name, so that name is not
 * used any more once it is made: the directory is held open, and {@link #path} leads to it by the system's list of open files. What is in it is finished, with its mode, before it is moved out.
 * Its name says which process it belongs to, so that the next one knows what a killed one has left.
 */
public final class WorkDirectory implements AutoCloseable {
	/** What a work directory holds. One that holds anything else is none, whatever it is called. */
	public static final String NEW = "new";
	public static final String OLD = "old";
	public static final String LINKS = "links";
	private static final Set<String> CONTENTS = Set.of(NEW, OLD, LINKS);

	private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
	private static final Set<PosixFilePermission> TO_PASS_THROUGH = PosixFilePermissions.fromString("rwx--x--x");
	/** File systems of memory sticks and other systems, which do not know whose a file is: nobody can be kept out there. */
	private static final Pattern WITHOUT_OWNERS = Pattern.compile("vfat|msdos|exfat|ntfs3?|cifs|smb.*|9p|fuse.*");
	private static final Path OPEN_FILES = Path.of("/proc/self/fd");
	private static final int ATTEMPTS = 1000;

	private static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();
	private static final AtomicLong NUMBER = new AtomicLong();

	private final Path named;
	private final FileChannel held;
	private final Path path;

	private WorkDirectory(Path named) throws IOException {
		this.named = named;
		try {
			held = FileChannel.open(named, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
		} catch (IOException e) {
			throw new IOException(busy(named), e);
		}
		try {
			path = find();
		} catch (IOException e) {
			held.close();
			throw e;
		}
	}

	/** {@code kind} is a word that tells purposes apart. */
	public static WorkDirectory beside(Path target, String kind) throws IOException {
		return make(target.toAbsolutePath().resolveSibling(prefix(target, kind) + ProcessHandle.current().pid() + "-" + NUMBER.incrementAndGet()));
	}

	/** @param named a path that nothing has yet */
	public static WorkDirectory make(Path named) throws IOException {
		IN_USE.add(named);
		try {
			if (named.getFileSystem().supportedFileAttributeViews().contains("posix")) {
				Files.createDirectory(named, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
			} else {
				Files.createDirectory(named);
			}
			WorkDirectory made = new WorkDirectory(named);
			if (!made.isOurs() || !made.contents().isEmpty()) {
				made.held.close();
				throw new IOException(busy(named));
			}
			return made;
		} catch (IOException e) {
			IN_USE.remove(named);
			throw e;
		}
	}

	/** The way to it that nobody can change. */
	public Path path() {
		return path;
	}

	/** The directory that it was made in. It cannot be moved to another one, which would take permission to write to it. */
	public Path place() {
		return path.startsWith(OPEN_FILES) ? path.resolve("..") : named.getParent();
	}

	/** Lets others read what they know the name of and may read. */
	public void letPass() throws IOException {
		try {
			Files.setPosixFilePermissions(path, TO_PASS_THROUGH);
		} catch (FileSystemException | UnsupportedOperationException e) {
			// A memory stick has no modes.
		}
	}

	/** Java does not tell the number of an open file. Another thread may look into the directory at this moment, but not for long. */
	private Path find() throws IOException {
		if (!Files.isDirectory(OPEN_FILES)) {
			return named;
		}
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			Object key = key(named, LinkOption.NOFOLLOW_LINKS);
			List<Path> same = new ArrayList<>();
			try (Stream<Path> all = Files.list(OPEN_FILES)) {
				for (Path one : all.toList()) {
					if (key.equals(keyOfOpen(one))) {
						same.add(one);
					}
				}
			}
			if (same.size() == 1) {
				return same.get(0);
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
		}
		throw new IOException(busy(named));
	}

	private static String busy(Path named) {
		return "another program is changing " + named.getParent() + "; try again";
	}

	private static Object keyOfOpen(Path one) {
		try {
			return key(one);
		} catch (IOException e) {
			return null; // closed since
		}
	}

	private static Object key(Path path, LinkOption... options) throws IOException {
		return Files.readAttributes(path, BasicFileAttributes.class, options).fileKey();
	}

	private String fileSystemType() {
		try {
			return Files.getFileStore(path).type();
		} catch (IOException e) {
			// In a chroot the mount table does not list it. An unknown type gets the strictest check.
			return "";
		}
	}

	private boolean isOurs() throws IOException {
		Path self = Path.of("/proc/self");
		// The type is asked for last, because finding it reads the whole mount table.
		return !Files.exists(self) || isPrivate() && Files.getOwner(path).equals(Files.getOwner(self))
				|| isOursByType(fileSystemType(), self);
	}

	private boolean isOursByType(String type, Path self) throws IOException {
		// An NFS server takes root for nobody.
		return WITHOUT_OWNERS.matcher(type).matches()
				|| isPrivate() && type.startsWith("nfs") && Files.getAttribute(self, "unix:uid").equals(0);
	}

	private boolean isPrivate() throws IOException {
		Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
		return mode.equals(OWNER_ONLY) || mode.equals(TO_PASS_THROUGH);
	}

	private List<String> contents() throws IOException {
		try (Stream<Path> all = Files.list(path)) {
			return all.map(p -> p.getFileName().toString()).toList();
		}
	}

	/** Takes over what a process that does not live any more has left; nothing where it is somebody else's, or was only called so. */
	public static Optional<WorkDirectory> takeOver(Path left) throws IOException {
		if (!Files.isDirectory(left, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(left)) {
			return Optional.empty();
		}
		WorkDirectory found = new WorkDirectory(left);
		if (found.isOurs() && CONTENTS.containsAll(found.contents())) {
			return Optional.of(found);
		}
		found.held.close();
		return Optional.empty();
	}

	/** What processes have left that do not live any more, each to be closed. */
	public static List<WorkDirectory> leftovers(Path target, String kind) throws IOException {
		String prefix = prefix(target, kind);
		List<Path> left;
		try (Stream<Path> siblings = Files.list(target.toAbsolutePath().getParent())) {
			left = siblings.filter(s -> s.getFileName().toString().startsWith(prefix) && isDead(s, s.getFileName().toString().substring(prefix.length()))).sorted().toList();
		}
		List<WorkDirectory> found = new ArrayList<>();
		for (Path one : left) {
			takeOver(one).ifPresent(found::add);
		}
		return found;
	}

	/** A new process may have the number of a dead one, so its own names are known one by one. */
	private static boolean isDead(Path sibling, String rest) {
		if (!rest.matches("[0-9]{1,10}-[0-9]{1,18}")) {
			return false;
		}
		long process = Long.parseLong(rest.substring(0, rest.indexOf('-')));
		return process == ProcessHandle.current().pid() ? !IN_USE.contains(sibling) : ProcessHandle.of(process).isEmpty();
	}

	private static String prefix(Path target, String kind) {
		return "." + target.getFileName() + ".clusterwright-" + kind + "-";
	}

	/** Deletes it with all that is in it. What cannot be deleted now the next run tries again: what was to be done is done or undone by now. */
	@Override
	public void close() throws IOException {
		try (held) {
			for (String one : contents()) {
				OpenDirectory.delete(path.resolve(one));
			}
			Path place = place().resolve(named.getFileName());
			if (key(place, LinkOption.NOFOLLOW_LINKS).equals(key(path))) {
				Files.delete(place);
			}
		} catch (FileSystemException e) {
			// Somebody is still writing there, or has given it another name.
		} finally {
			IN_USE.remove(named);
		}
	}
}
