package org.clusterwright.remote.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whoever may write beside a directory can rename it and put a link under its name. So the name is not used once
 * it is open: the system's list of open files leads to it.
 */
final class PosixDirectory implements HeldDirectory {
	private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
	private static final Set<PosixFilePermission> TO_PASS_THROUGH = PosixFilePermissions.fromString("rwx--x--x");
	/**
	 * File systems of memory sticks and other systems, which do not know whose a file is: nobody can be kept out
	 * there.
	 */
	private static final Pattern WITHOUT_OWNERS = Pattern.compile("vfat|msdos|exfat|ntfs3?|cifs|smb.*|9p|fuse.*");
	private static final Path OPEN_FILES = Path.of("/proc/self/fd");
	private static final int ATTEMPTS = 1000;

	private final Path named;
	private final FileChannel held;
	private final Path path;

	PosixDirectory(Path named) throws IOException {
		this.named = named;
		try {
			held = FileChannel.open(named, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
		} catch (IOException e) {
			throw new IOException(HeldDirectory.busy(named), e);
		}
		try {
			path = find();
		} catch (IOException e) {
			held.close();
			throw e;
		}
	}

	@Override
	public Path path() {
		return path;
	}

	/** It cannot be moved to another one, which would take permission to write to it. */
	@Override
	public Path parent() {
		return path.startsWith(OPEN_FILES) ? path.resolve("..") : named.getParent();
	}

	/**
	 * Java does not tell the number of an open file. Another thread may look into the directory at this moment, but
	 * not for long.
	 */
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
		throw new IOException(HeldDirectory.busy(named));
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

	@Override
	public boolean isOurs() throws IOException {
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

	@Override
	public void delete() throws IOException {
		Path place = parent().resolve(named.getFileName());
		if (key(place, LinkOption.NOFOLLOW_LINKS).equals(key(path))) {
			Files.delete(place);
		}
	}

	@Override
	public void close() throws IOException {
		held.close();
	}
}
