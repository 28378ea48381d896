package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.clusterwright.remote.local.HeldDirectory;
import org.clusterwright.remote.local.LocalFiles;

/**
 * A hidden directory beside a place that something is on its way to. It is held open, so that nobody can exchange it.
 * What is in it is finished, with its mode, before it is moved out.
 * Its name says which process it belongs to, so that the next one knows what a killed one has left.
 */
public final class WorkDirectory implements AutoCloseable {
	/** What a work directory holds. One that holds anything else is none, whatever it is called. */
	public static final String NEW = "new";
	public static final String OLD = "old";
	public static final String LINKS = "links";
	private static final Set<String> CONTENTS = Set.of(NEW, OLD, LINKS);

	private static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();
	private static final AtomicLong NUMBER = new AtomicLong();

	private final Path named;
	private final HeldDirectory held;
	private boolean isKept;

	private WorkDirectory(Path named, HeldDirectory held) {
		this.named = named;
		this.held = held;
	}

	/** {@code kind} is a word that tells purposes apart. */
	public static WorkDirectory beside(Path target, String kind) throws IOException {
		return make(target.toAbsolutePath().resolveSibling(prefix(target, kind) + ProcessHandle.current().pid() + "-" + NUMBER.incrementAndGet()));
	}

	/** @param named a path that nothing has yet */
	public static WorkDirectory make(Path named) throws IOException {
		IN_USE.add(named);
		try {
			WorkDirectory made = new WorkDirectory(named, LocalFiles.of(named).createWorkDirectory(named));
			if (!made.held.isOurs() || !made.contents().isEmpty()) {
				made.held.close();
				throw new IOException(HeldDirectory.busy(named));
			}
			return made;
		} catch (IOException e) {
			IN_USE.remove(named);
			throw e;
		}
	}

	/** The way to it that nobody can change. */
	public Path path() {
		return held.path();
	}

	/** The directory that it was made in. */
	public Path place() {
		return held.parent();
	}

	/** Lets others read what they know the name of and may read. */
	public void letPass() throws IOException {
		try {
			LocalFiles.of(named).setMode(path(), 0711);
		} catch (FileSystemException | UnsupportedOperationException e) {
			// A memory stick has no modes.
		}
	}

	private List<String> contents() throws IOException {
		try (Stream<Path> all = Files.list(path())) {
			return all.map(p -> p.getFileName().toString()).toList();
		}
	}

	/** Takes over what a process that does not live any more has left; nothing where it is somebody else's, or was only called so. */
	public static Optional<WorkDirectory> takeOver(Path left) throws IOException {
		if (!Files.isDirectory(left, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(left)) {
			return Optional.empty();
		}
		WorkDirectory found = new WorkDirectory(left, LocalFiles.of(left).hold(left));
		if (found.held.isOurs() && CONTENTS.containsAll(found.contents())) {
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

	/** While it holds the only copy of something, closing leaves it for the next run to recover. */
	public void setKept(boolean isKept) {
		this.isKept = isKept;
	}

	/** Deletes it with all that is in it. What cannot be deleted now the next run tries again: what was to be done is done or undone by now. */
	@Override
	public void close() throws IOException {
		try (held) {
			if (isKept) {
				return;
			}
			for (String one : contents()) {
				OpenDirectory.delete(path().resolve(one));
			}
			held.delete();
		} catch (FileSystemException e) {
			// Somebody is still writing there, or has given it another name.
		} finally {
			IN_USE.remove(named);
		}
	}
}
