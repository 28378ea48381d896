package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.files.OpenDirectory;
import org.clusterwright.core.files.OutputLock;
import org.clusterwright.core.files.TreeScan;
import org.clusterwright.core.files.WorkDirectory;
import org.clusterwright.core.output.write.TreeUpdate.Cause;
import org.clusterwright.remote.local.LocalFiles;
import org.eclipse.core.runtime.IProgressMonitor;

/**
 * Writes trees of files as one directory, whole or not at all. What is there is compared first; a new tree is made beside it, of new files and of what stays, and flushed to the disk; then the
 * two change places in one step.
 */
public final class TreeWriter {
	/** Where edited files are put that had to make room, below the directory. */
	public static final String ASIDE = ".clusterwright-edited";
	private static final int ATTEMPTS = 3;
	private static final String KIND = "new";

	private final TreeRequest request;
	private final Path target;

	private TreeWriter(TreeRequest request, Path target) {
		this.request = request;
		this.target = target;
	}

	/** What {@link #write} would do now. */
	public static TreeUpdate compare(TreeRequest request) throws IOException {
		Path target = target(request.directory());
		Optional<TreeUpdate.Refused> refused = TreePlace.refusal(request, target);
		return refused.isPresent() ? refused.get() : new TreeWriter(request, target).compare(TreeScan.of(target)).update();
	}

	/**
	 * Writes the files, and says what became of those that were there.
	 *
	 * @throws IOException when the disk does not play along; the directory is then as it was
	 * @throws org.eclipse.core.runtime.OperationCanceledException when cancelled; the directory is then as it was
	 */
	public static TreeUpdate write(TreeRequest request, IProgressMonitor monitor) throws IOException {
		Path target = target(request.directory());
		Optional<TreeUpdate.Refused> refused = TreePlace.refusal(request, target);
		if (refused.isPresent()) {
			return refused.get();
		}
		Path lock = target.resolveSibling("." + target.getFileName() + ".clusterwright-lock");
		try (WorkDirectory work = WorkDirectory.beside(target, KIND); OutputLock alone = OutputLock.take(lock, () -> FlushedDirectory.checkCancelled(monitor))) {
			recover(target);
			// What another program has written meanwhile counts.
			refused = TreePlace.refusal(request, target);
			return refused.isPresent() ? refused.get() : new TreeWriter(request, target).write(work, monitor);
		} catch (FileSystemException e) {
			throw new IOException(request.directory() + " cannot be written: " + (e.getReason() == null ? "another program is changing it" : e.getReason()), e);
		}
	}

	private TreeUpdate write(WorkDirectory work, IProgressMonitor monitor) throws IOException {
		monitor.beginTask(request.directory().toString(), request.files().size());
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			TreeComparison comparison = compare(TreeScan.of(target));
			if (comparison.isSettled() || replace(comparison, work, monitor)) {
				return comparison.update();
			}
		}
		return new TreeUpdate.Refused(Cause.PLACE, request.directory() + " is being changed by another program; nothing was written");
	}

	private TreeComparison compare(TreeScan scan) throws IOException {
		return new TreeComparison(request, target, scan, TreeMarker.read(target).orElse(new TreeMarker("", Collections.emptySortedMap())));
	}

	/** Returns false, with everything as it was, when somebody changed the directory meanwhile. */
	private boolean replace(TreeComparison comparison, WorkDirectory work, IProgressMonitor monitor) throws IOException {
		Path fresh = work.path().resolve(WorkDirectory.NEW);
		Path place = work.place().resolve(target.getFileName());
		TreeScan scan = comparison.scan();
		LocalFiles files = LocalFiles.of(place);
		files.requireReplaceable(place);
		try {
			if (!FlushedDirectory.write(fresh, place, comparison, monitor)) {
				return false;
			}
			TreeScan written = TreeScan.of(fresh);
			FlushedDirectory.checkCancelled(monitor);
			if (!scan.equals(TreeScan.of(place))) {
				return false;
			}
			if (scan.entries().isEmpty() && (files.renamesOverDirectories() || !Files.isDirectory(place))) {
				// rename(2) puts a directory in place of an empty one in one step, and of no other.
				files.rename(fresh, place);
			} else {
				exchange(work, place);
				if (!scan.equals(TreeScan.of(fresh))) {
					// Somebody saved a file in the last moment.
					exchange(work, place);
					keepSaved(written, fresh, place);
					return false;
				}
			}
			FlushedDirectory.flush(work.place());
			return true;
		} catch (DirectoryNotEmptyException | NoSuchFileException e) {
			return false;
		} finally {
			// After the exchange this is the old tree; all that is the user's in it is in the new one too.
			OpenDirectory.delete(fresh);
		}
	}

	/** Should this be killed where it takes two steps, the next run brings the old tree back. */
	private static void exchange(WorkDirectory work, Path place) throws IOException {
		Path fresh = work.path().resolve(WorkDirectory.NEW);
		LocalFiles files = LocalFiles.of(place);
		if (!files.exchange(fresh, place)) {
			Path aside = work.path().resolve(WorkDirectory.OLD);
			files.rename(place, aside);
			try {
				files.rename(fresh, place);
			} catch (IOException e) {
				work.setKept(true);
				files.rename(aside, place);
				work.setKept(false);
				throw e;
			}
			files.rename(aside, fresh);
		}
	}

	/** The new tree was there for a moment. What was saved into it then is in neither. */
	private void keepSaved(TreeScan written, Path fresh, Path place) throws IOException {
		// A file that is in both trees is not lost.
		Set<Object> there = TreeScan.of(place).entries().values().stream().map(TreeScan.Stamp::key).collect(Collectors.toSet());
		if (TreeScan.of(fresh).entries().entrySet().stream().anyMatch(e -> !e.getValue().equals(written.entries().get(e.getKey())) && !there.contains(e.getValue().key()))) {
			Path saved = place.resolveSibling(target.getFileName() + ".saved-" + System.currentTimeMillis());
			LocalFiles.of(place).rename(fresh, saved);
			throw new IOException(request.directory() + " is being changed by another program and was not written; that program's latest changes are in " + target.resolveSibling(saved.getFileName()));
		}
	}

	/** Cleans up after runs that were killed. */
	private static void recover(Path target) throws IOException {
		for (WorkDirectory left : WorkDirectory.leftovers(target, KIND)) {
			try (left) {
				Path old = left.path().resolve(WorkDirectory.OLD);
				if (Files.exists(old, LinkOption.NOFOLLOW_LINKS) && !Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
					left.setKept(true);
					LocalFiles.of(target).rename(old, target);
					left.setKept(false);
				}
			}
		}
	}

	/** The directory with the links of its parents followed, so that what is beside it is on the same disk, and {@code ..} means what the shell means. */
	private static Path target(Path directory) throws IOException {
		Path absolute = directory.toAbsolutePath();
		if (absolute.endsWith(".") || absolute.endsWith("..")) {
			return absolute.toRealPath();
		}
		Path parent = absolute.getParent();
		return parent == null || !Files.isDirectory(parent) ? absolute : parent.toRealPath().resolve(absolute.getFileName());
	}
}
