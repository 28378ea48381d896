package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Files with owners and modes. */
final class PosixFiles implements LocalFiles {
	private static final Path SELF = Path.of("/proc/self");
	private static final int GROUP = 070;
	private static final int GROUP_ID = 02000;
	/** How blanks and the like are written in the list of mounts. */
	private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

	@Override
	public FileFacts facts(Path path) throws IOException {
		return FileFacts.of(Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
	}

	@Override
	public FileFacts facts(DirectoryStream<Path> parent, Path path) throws IOException {
		if (parent instanceof SecureDirectoryStream<Path> secure) {
			return FileFacts.of(secure.getFileAttributeView(path.getFileName(), PosixFileAttributeView.class,
					LinkOption.NOFOLLOW_LINKS).readAttributes());
		}
		return facts(path);
	}

	@Override
	public FileChannel create(Path file, int mode) throws IOException {
		return FileChannel.open(file, EnumSet.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
				PosixFilePermissions.asFileAttribute(FileFacts.permissions(mode)));
	}

	@Override
	public FileChannel createSuccessor(Path file, Path old) throws IOException {
		return create(file, PRIVATE);
	}

	@Override
	public void createPrivateDirectory(Path directory) throws IOException {
		Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(FileFacts.permissions(0700)));
	}

	@Override
	public HeldDirectory createWorkDirectory(Path directory) throws IOException {
		createPrivateDirectory(directory);
		return hold(directory);
	}

	@Override
	public HeldDirectory hold(Path directory) throws IOException {
		return new PosixDirectory(directory);
	}

	@Override
	public void setMode(Path path, int mode) throws IOException {
		Files.setPosixFilePermissions(path, FileFacts.permissions(mode));
	}

	@Override
	public boolean hasMode(Path file, int mode) throws IOException {
		return facts(file).mode() == (mode & 0777);
	}

	/**
	 * Only root gives files away, and only members give them to a group. Where the group cannot be kept, the new one
	 * may do no more than everybody.
	 */
	@Override
	public void copyAccess(Path from, Path to) throws IOException {
		PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class,
				LinkOption.NOFOLLOW_LINKS);
		if (view == null) {
			return;
		}
		PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
		PosixFileAttributes now = view.readAttributes();
		int mode = (int) Files.getAttribute(from, "unix:mode", LinkOption.NOFOLLOW_LINKS) & 07777;
		if (!old.group().equals(now.group()) && !allowed(() -> view.setGroup(old.group()))) {
			mode = mode & ~GROUP & ~GROUP_ID | (mode & 07) << 3;
		}
		if (!old.owner().equals(now.owner())) {
			allowed(() -> view.setOwner(old.owner()));
		}
		Files.setAttribute(to, "unix:mode", mode);
	}

	private static boolean allowed(Change change) throws IOException {
		try {
			change.make();
			return true;
		} catch (FileSystemException e) {
			return false;
		}
	}

	@Override
	public void requirePrivate(Path file) throws IOException {
		PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
		if (FileFacts.of(attributes).mode() != PRIVATE) {
			throw new IOException(file + " has mode " + PosixFilePermissions.toString(attributes.permissions())
					+ "; a secrets file must have mode rw------- (chmod 0600)");
		}
		String user = Files.exists(SELF) ? Files.getOwner(SELF).getName() : System.getProperty("user.name");
		if (!attributes.owner().getName().equals(user)) {
			throw new IOException(file + " is owned by " + attributes.owner().getName()
					+ "; a secrets file must be owned by you (" + user + ")");
		}
	}

	@Override
	public Optional<String> whyNotPublic(Path real) throws IOException {
		int needed = Files.isDirectory(real) ? 0555 : 0444;
		if ((facts(real).mode() & needed) != needed) {
			return Optional.of("not everybody may read " + real);
		}
		for (Path directory = real.getParent(); directory != null; directory = directory.getParent()) {
			if ((facts(directory).mode() & 0111) != 0111) {
				return Optional.of("not everybody may enter " + directory);
			}
		}
		return Optional.empty();
	}

	@Override
	public boolean isShellPipe(String name) {
		return name.matches("/dev/stdin|/(dev|proc/self)/fd/[0-9]+") && !Files.isRegularFile(Path.of(name));
	}

	@Override
	public boolean isForeignLink(Path path, Path real) throws IOException {
		if (!Files.isSymbolicLink(path) || !Files.exists(SELF)) {
			return false;
		}
		UserPrincipal owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS);
		return !owner.equals(Files.getOwner(SELF)) && !owner.equals(Files.getOwner(real))
				&& !owner.equals(Files.getOwner(Path.of("/")));
	}

	@Override
	public Optional<String> whyNotStorable(Collection<String> paths) {
		return Optional.empty();
	}

	@Override
	public Optional<String> mountPoint(Path directory) throws IOException {
		Path mounts = SELF.resolve("mounts");
		if (!Files.isReadable(mounts)) {
			return Optional.empty();
		}
		// Other people's names may be in any encoding.
		return new String(Files.readAllBytes(mounts), StandardCharsets.UTF_8).lines()
				.map(line -> unescaped(line.split(" ")[1])).filter(point -> (point + "/").startsWith(directory + "/"))
				.findFirst();
	}

	private static String unescaped(String name) {
		return OCTAL.matcher(name).replaceAll(
				octal -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(octal.group(1), 8))));
	}

	@Override
	public void requireReplaceable(Path path) {
		// Open files can be renamed and deleted.
	}

	@Override
	public void rename(Path from, Path to) throws IOException {
		Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
	}

	@Override
	public boolean renamesOverDirectories() {
		return true;
	}

	@Override
	public boolean exchange(Path one, Path other) {
		return LinuxExchange.exchange(one, other);
	}

	@Override
	public void delete(Path path) throws IOException {
		Files.delete(path);
	}

	@Override
	public void flush(Path path) throws IOException {
		try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
			channel.force(true);
		}
	}

	@Override
	public Optional<Closeable> tryLock(Path file, Change create) throws IOException {
		if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
			create.make();
		}
		FileChannel channel;
		try {
			if (!facts(file).isFile()) {
				throw new IOException(file + " is in the way; remove it");
			}
			channel = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
		} catch (NoSuchFileException e) {
			return Optional.empty();
		}
		Optional<Object> identity = identity(file);
		// Whoever had the lock before has deleted the file with it.
		if (channel.tryLock() != null && identity.isPresent() && identity.equals(identity(file))) {
			return Optional.of(() -> unlock(file, channel));
		}
		channel.close();
		return Optional.empty();
	}

	private Optional<Object> identity(Path file) throws IOException {
		try {
			return Optional.of(facts(file).identity());
		} catch (NoSuchFileException e) {
			return Optional.empty();
		}
	}

	private static void unlock(Path file, FileChannel channel) throws IOException {
		try (channel) {
			Files.deleteIfExists(file);
		} catch (FileSystemException e) {
			// It is another user's, in a sticky directory.
		}
	}

	@Override
	public void prepare() {
		LinuxExchange.prepare();
	}
}
