package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;

import org.clusterwright.remote.local.LocalFiles;

/**
 * Gives a file a new content in one step: whenever the program or the machine is stopped, there is the old content or the new one, never a part.
 * Links to the file and its mode stay, and its owner and group as far as the user may give them: a file that a team shares stays the team's.
 */
public final class FileReplacement {
	private static final String KIND = "new";

	private FileReplacement() {
	}

	/** As {@link #write}; makes the file where it is not there yet, and writes into what is no file but takes bytes, as /dev/stdout. */
	public static void put(Path file, byte[] content) throws IOException {
		if (!Files.exists(file)) {
			replace(file, content, false, before -> true, false);
		} else if (Files.isRegularFile(file) || Files.isDirectory(file)) {
			write(file, content);
		} else {
			Files.write(file, content);
		}
	}

	/** As {@link #put}, but only its owner may read the file, whatever mode it had. */
	public static void putPrivate(Path file, byte[] content) throws IOException {
		if (!Files.exists(file)) {
			replace(file, content, false, before -> true, true);
		} else if (Files.isRegularFile(file)) {
			replace(writable(file), content, true, before -> true, true);
		} else {
			put(file, content);
		}
	}

	/** @param file a file that is there, or a symbolic link to one */
	public static void write(Path file, byte[] content) throws IOException {
		write(file, before -> true, content);
	}

	/**
	 * As above, of a content that was made of the file's.
	 *
	 * @param made whether these bytes are what the content was made of
	 * @throws IOException when somebody else has written to the file since; it is then as they wrote it
	 */
	public static void write(Path file, Predicate<byte[]> made, byte[] content) throws IOException {
		replace(writable(file), content, true, made, false);
	}

	private static Path writable(Path file) throws IOException {
		Path real = file.toRealPath();
		// In a shared directory anybody can put a link to a file that only we may write.
		if (LocalFiles.of(file).isForeignLink(file, real)) {
			throw new IOException(file + " is a symbolic link owned by " + Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName() + "; specify its target, " + real);
		}
		if (!Files.isRegularFile(real)) {
			throw new IOException(file + " is not a file");
		}
		if (!Files.isWritable(real)) {
			throw new IOException(file + " cannot be written");
		}
		return real;
	}

	private static void replace(Path file, byte[] content, boolean exists, Predicate<byte[]> made, boolean isPrivate)
			throws IOException {
		Path directory = file.toAbsolutePath().getParent();
		if (!Files.isDirectory(directory)) {
			throw new IOException("no such directory: " + directory);
		}
		if (!Files.isWritable(directory)) {
			throw new IOException((exists ? file + " cannot be replaced: " : "") + "no permission to write to " + directory);
		}
		for (WorkDirectory left : WorkDirectory.leftovers(file, KIND)) {
			left.close();
		}
		LocalFiles files = LocalFiles.of(file);
		try (WorkDirectory work = WorkDirectory.beside(file, KIND)) {
			Path fresh = work.path().resolve(WorkDirectory.NEW);
			try (FileChannel channel = exists && !isPrivate ? files.createSuccessor(fresh, file)
					: files.create(fresh, isPrivate ? 0600 : 0666)) {
				ByteBuffer buffer = ByteBuffer.wrap(content);
				while (buffer.hasRemaining()) {
					channel.write(buffer);
				}
				if (exists && !isPrivate) {
					files.copyAccess(file, fresh);
				}
				channel.force(true);
			}
			if (!exchange(fresh, work.place().resolve(file.getFileName()), exists, made)) {
				throw new IOException(file + " was just changed by another program and was not replaced; try again");
			}
		} catch (FileSystemException e) {
			throw new IOException(file + " cannot be written: "
					+ (e.getReason() == null ? "another program is changing " + directory
					: e.getReason().replace(file + " is ", "it is ")), e);
		}
		flush(directory);
	}

	/** Looks at what was there when it is not there any more, so that nobody can write to it in between. */
	private static boolean exchange(Path fresh, Path place, boolean replaces, Predicate<byte[]> made) throws IOException {
		LocalFiles files = LocalFiles.of(place);
		files.requireReplaceable(place);
		if (replaces && files.exchange(fresh, place)) {
			if (Files.isRegularFile(fresh, LinkOption.NOFOLLOW_LINKS) && made.test(Files.readAllBytes(fresh))) {
				return true;
			}
			files.exchange(fresh, place);
			return false;
		}
		if (replaces && !made.test(Files.readAllBytes(place))) {
			return false;
		}
		files.rename(fresh, place);
		return true;
	}

	/** Makes the directory remember the new name over a power cut, where the system can. */
	private static void flush(Path directory) {
		try {
			LocalFiles.of(directory).flush(directory);
		} catch (IOException e) {
			// Some systems open no directories; the content is whole there too.
		}
	}
}
