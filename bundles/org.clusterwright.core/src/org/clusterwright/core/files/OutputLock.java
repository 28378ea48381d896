package org.clusterwright.core.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.clusterwright.remote.local.LocalFiles;

/** One writer at a time in a place that several programs and people may write to. The system takes the lock back when its process ends, however it ends; a file that is left then locks nothing. */
public final class OutputLock implements AutoCloseable {
	private static final long PATIENCE = TimeUnit.SECONDS.toNanos(20);
	private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);
	/** Those of this process: the system knows only one lock of a process, and drops it as soon as the process closes the file anywhere. */
	private static final Set<Path> HERE = ConcurrentHashMap.newKeySet();

	private final Path file;
	private final Closeable lock;

	private OutputLock(Path file, Closeable lock) {
		this.file = file;
		this.lock = lock;
	}

	/**
	 * Waits for others, though not for long.
	 *
	 * @param file a path that only locks have, its parent without links
	 * @param waiting is called again and again meanwhile, and may throw
	 */
	public static OutputLock take(Path file, Runnable waiting) throws IOException {
		long deadline = System.nanoTime() + PATIENCE;
		while (true) {
			if (HERE.add(file)) {
				Optional<OutputLock> lock = Optional.empty();
				try {
					lock = attempt(file);
				} finally {
					if (lock.isEmpty()) {
						HERE.remove(file);
					}
				}
				if (lock.isPresent()) {
					return lock.get();
				}
			}
			if (System.nanoTime() > deadline) {
				throw new IOException("another program is writing to it; try again");
			}
			waiting.run();
			LockSupport.parkNanos(PAUSE);
		}
	}

	private static Optional<OutputLock> attempt(Path file) throws IOException {
		return LocalFiles.of(file).tryLock(file, () -> make(file)).map(lock -> new OutputLock(file, lock));
	}

	/** Others must be able to open it for writing, so it gets its mode where nobody can exchange it, and then its name. */
	private static void make(Path file) throws IOException {
		try (WorkDirectory work = WorkDirectory.beside(file, "lock")) {
			Path made = Files.createFile(work.path().resolve(WorkDirectory.NEW));
			try {
				LocalFiles.of(made).setMode(made, 0666);
				Files.createLink(file, made);
			} catch (FileAlreadyExistsException e) {
				// Somebody was quicker.
			} catch (UnsupportedOperationException | FileSystemException e) {
				// A memory stick has neither modes nor second names.
				Files.move(made, work.place().resolve(file.getFileName()));
			}
		} catch (FileAlreadyExistsException e) {
			// Somebody was quicker here.
		}
	}

	@Override
	public void close() throws IOException {
		try {
			lock.close();
		} finally {
			HERE.remove(file);
		}
	}
}
