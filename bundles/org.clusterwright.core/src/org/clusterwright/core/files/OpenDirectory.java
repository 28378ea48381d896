package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.remote.local.FileFacts;
import org.clusterwright.remote.local.LocalFiles;

/**
 * A directory that is held open, and the way into those below it. No link is followed to them, whatever others rename or replace meanwhile. Where the system cannot open a directory from within
 * another, paths must do.
 */
public final class OpenDirectory implements AutoCloseable {
	private final Path path;
	private final DirectoryStream<Path> stream;

	private OpenDirectory(Path path, DirectoryStream<Path> stream) {
		this.path = path;
		this.stream = stream;
	}

	/** A link to the directory itself is followed. */
	public static OpenDirectory of(Path path) throws IOException {
		return new OpenDirectory(path, Files.newDirectoryStream(path));
	}

	public OpenDirectory enter(Path name) throws IOException {
		Path inner = path.resolve(name);
		if (stream instanceof SecureDirectoryStream<Path> secure) {
			return new OpenDirectory(inner, secure.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS));
		}
		if (!facts(name).isDirectory()) {
			throw new NotDirectoryException(inner.toString());
		}
		return of(inner);
	}

	/** The names of what is in it; to be asked once. */
	public List<Path> names() {
		List<Path> names = new ArrayList<>();
		stream.forEach(e -> names.add(e.getFileName()));
		return names;
	}

	FileFacts facts(Path name) throws IOException {
		return LocalFiles.of(path).facts(stream, path.resolve(name));
	}

	/** Deletes a file or link, or a directory with all that is in it. */
	private void remove(Path name) throws IOException {
		boolean directory = facts(name).isDirectory();
		if (directory) {
			try (OpenDirectory inner = enter(name)) {
				for (Path one : inner.names()) {
					inner.remove(one);
				}
			}
		}
		if (!(stream instanceof SecureDirectoryStream<Path> secure)) {
			LocalFiles.of(path).delete(path.resolve(name));
		} else if (directory) {
			secure.deleteDirectory(name);
		} else {
			secure.deleteFile(name);
		}
	}

	/** Deletes what a path names, if there is anything. */
	public static void delete(Path path) throws IOException {
		try (OpenDirectory parent = of(path.toAbsolutePath().getParent())) {
			parent.remove(path.getFileName());
		} catch (NoSuchFileException e) {
			// There was nothing, or somebody else was quicker.
		}
	}

	@Override
	public void close() throws IOException {
		stream.close();
	}
}
