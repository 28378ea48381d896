package org.clusterwright.tests;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.files.Sha256;
import org.clusterwright.remote.local.WindowsCalls;
import org.clusterwright.remote.local.WindowsMachine;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;

/** A disk in memory with the names of Windows, access lists instead of modes, and files that cannot move while open. */
public final class WindowsDisk implements WindowsCalls, Closeable {
	private static final String USER = "user";

	private final FileSystem system = Jimfs
			.newFileSystem(Configuration.windows().toBuilder().setAttributeViews("basic", "acl").build());
	private final Closeable simulation = WindowsMachine.simulate(system, this);
	private final List<Path> open = new ArrayList<>();
	private Renaming renaming = (_, _) -> { };

	/** Sees each rename first, and may make it fail. */
	public interface Renaming {
		void before(Path from, Path to) throws IOException;
	}

	public void onRename(Renaming listener) {
		renaming = listener;
	}

	/** Below {@code C:\work}, which everyone may use. */
	public Path path(String name) {
		return system.getPath("C:\\work", name);
	}

	/** Every name below a directory, hidden ones and directories too, with the sum of its content. */
	public static Map<String, String> contents(Path top) throws IOException {
		Map<String, String> contents = new TreeMap<>();
		try (Stream<Path> all = Files.walk(top)) {
			for (Path path : all.toList()) {
				contents.put(top.relativize(path).toString().replace('\\', '/'),
						Files.isDirectory(path) ? "" : Sha256.of(Files.readAllBytes(path)));
			}
		}
		return contents;
	}

	public void grantOnly(Path path, String user) throws IOException {
		access(path).setAcl(List.of(AclEntry.newBuilder().setType(AclEntryType.ALLOW)
				.setPrincipal(system.getUserPrincipalLookupService().lookupPrincipalByName(user)).build()));
	}

	private static AclFileAttributeView access(Path path) {
		return Files.getFileAttributeView(path, AclFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
	}

	@Override
	public Object identity(Path path) throws IOException {
		return Files.getAttribute(path, "fileKey", LinkOption.NOFOLLOW_LINKS);
	}

	@Override
	public Closeable createPrivate(Path file) throws IOException {
		grantOnly(Files.createFile(file), USER);
		return hold(file);
	}

	@Override
	public void createPrivateDirectory(Path directory) throws IOException {
		grantOnly(Files.createDirectory(directory), USER);
	}

	@Override
	public Closeable createLike(Path file, Path old) throws IOException {
		copyAccessList(old, Files.createFile(file));
		return hold(file);
	}

	@Override
	public void copyAccessList(Path from, Path to) throws IOException {
		access(to).setAcl(access(from).getAcl());
	}

	@Override
	public Optional<String> otherOwner(Path path) throws IOException {
		return Optional.of(access(path).getOwner().getName()).filter(name -> !name.equals(USER));
	}

	@Override
	public List<String> otherUsers(Path path) throws IOException {
		List<AclEntry> list = access(path).getAcl();
		return list.isEmpty() ? List.of("Everyone")
				: list.stream().map(entry -> entry.principal().getName()).filter(name -> !name.equals(USER)).toList();
	}

	@Override
	public boolean isHeld(Path path) {
		return open.contains(path);
	}

	@Override
	public Closeable hold(Path path) {
		open.add(path);
		return () -> open.remove(path);
	}

	@Override
	public Optional<Closeable> openAlone(Path file) throws IOException {
		if (isHeld(file)) {
			return Optional.empty();
		}
		Closeable handle = hold(Files.write(file, new byte[0]));
		return Optional.of(() -> {
			handle.close();
			Files.delete(file);
		});
	}

	@Override
	public void rename(Path from, Path to) throws IOException {
		renaming.before(from, to);
		if (Files.isDirectory(to) || isHeld(to) || open.stream().anyMatch(path -> path.startsWith(from))) {
			throw new AccessDeniedException(from.toString());
		}
		Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
	}

	@Override
	public void delete(Path path) throws IOException {
		if (isHeld(path)) {
			throw new AccessDeniedException(path.toString());
		}
		Files.delete(path);
	}

	@Override
	public void close() throws IOException {
		simulation.close();
		system.close();
	}
}
