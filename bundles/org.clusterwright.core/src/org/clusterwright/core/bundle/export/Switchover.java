package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.files.TreeScan;
import org.clusterwright.core.files.WorkDirectory;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.clusterwright.remote.local.LocalFiles;

/**
 * Replaces many files and directories of one directory in one step. First each name becomes a link that leads through {@link #NOW} to what it was; then {@code NOW}, which is a link
 * itself, is turned from the old ones to the new ones, and with it all names at once; then each new one takes the place of its link. Whoever looks, and whatever is killed, has all old ones
 * or all new ones, and {@link #settle} finishes what was begun. The links are for others to read through; we never follow them.
 */
final class Switchover {
	private static final String NOW = ".clusterwright-now";

	/** Somebody replaced a file while the new one was being made. */
	static final class Changed extends IOException {
		private static final long serialVersionUID = 1L;
		private final String name;

		Changed(String name) {
			super(name + " has changed in the meantime");
			this.name = name;
		}

		String name() {
			return name;
		}
	}

	private final WorkDirectory stage;
	private final String stageName;
	private final Path directory;
	private final Path now;
	private final LocalFiles files;

	/** {@code stage} lies in the directory, and is called so. */
	Switchover(WorkDirectory stage, String stageName) {
		this.stage = stage;
		this.stageName = stageName;
		directory = stage.place();
		files = LocalFiles.of(directory);
		now = directory.resolve(NOW);
	}

	/**
	 * What is called so among the stage's new ones takes the place of what is called so now; what has no successor there goes.
	 *
	 * @param before what was there when it was decided to replace it
	 * @throws Changed when something else was there in the end; nothing is replaced then
	 */
	void replace(Map<String, TreeScan> before) throws IOException {
		Files.createDirectory(stage.path().resolve(WorkDirectory.OLD));
		Files.createDirectory(stage.path().resolve(WorkDirectory.LINKS));
		if (!files.renamesOverDirectories() || !begin()) {
			new StepwiseSwitchover(stage).replace(before);
			return;
		}
		String which = WorkDirectory.OLD;
		try {
			for (String name : before.keySet()) {
				leadThroughNow(name);
			}
			for (Map.Entry<String, TreeScan> one : before.entrySet()) {
				if (!one.getValue().equals(TreeScan.withTop(real(WorkDirectory.OLD, one.getKey())))) {
					throw new Changed(one.getKey());
				}
			}
			FlushedDirectory.flush(directory);
			files.rename(Files.createSymbolicLink(stage.path().resolve(WorkDirectory.LINKS).resolve(NOW), target(WorkDirectory.NEW)), now);
			which = WorkDirectory.NEW;
		} finally {
			settle(which);
		}
		FlushedDirectory.flush(directory);
	}

	/** False where the file system knows no links, as on a memory stick. */
	private boolean begin() throws IOException {
		try {
			Files.createSymbolicLink(now, target(WorkDirectory.OLD));
			return true;
		} catch (FileAlreadyExistsException e) {
			throw new IOException(NOW + " is in the way; remove it", e);
		} catch (UnsupportedOperationException | FileSystemException e) {
			return false;
		}
	}

	private Path target(String which) {
		return Path.of(stageName, which);
	}

	/** Where something is that a name leads to: what an exchange took away is where the link was. */
	private Path real(String which, String name) {
		Path path = stage.path().resolve(which).resolve(name);
		return which.equals(WorkDirectory.OLD) && Files.isSymbolicLink(path) ? stage.path().resolve(WorkDirectory.LINKS).resolve(name) : path;
	}

	private void leadThroughNow(String name) throws IOException {
		Path place = directory.resolve(name);
		Path old = stage.path().resolve(WorkDirectory.OLD).resolve(name);
		Path link = Files.createSymbolicLink(stage.path().resolve(WorkDirectory.LINKS).resolve(name), Path.of(NOW, name));
		if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
			Files.createSymbolicLink(old, Path.of("..", WorkDirectory.LINKS, name));
			if (files.exchange(link, place)) {
				return;
			}
			Files.delete(old);
			if (Files.isDirectory(place, LinkOption.NOFOLLOW_LINKS)) {
				files.rename(place, old);
			} else {
				keep(place, old);
			}
		}
		files.rename(link, place);
	}

	/** Without moving it where a file can have a second name. */
	private void keep(Path place, Path old) throws IOException {
		try {
			Files.createLink(old, place);
		} catch (UnsupportedOperationException | FileSystemException e) {
			files.rename(place, old);
		}
	}

	/** Puts in place of each link what it leads to. */
	private void settle(String which) throws IOException {
		List<Path> links;
		try (Stream<Path> all = Files.list(directory)) {
			links = all.map(p -> directory.resolve(p.getFileName())).filter(Switchover::leadsThroughNow).toList();
		}
		for (Path link : links) {
			Path real = real(which, link.getFileName().toString());
			if (!Files.exists(real, LinkOption.NOFOLLOW_LINKS)) {
				Files.delete(link);
			} else if (!files.exchange(real, link)) {
				if (Files.isDirectory(real, LinkOption.NOFOLLOW_LINKS)) {
					Files.delete(link);
				}
				files.rename(real, link);
			} else if (!leadsThroughNow(real, link.getFileName())) {
				// Somebody has put something of his own there in this moment.
				files.exchange(real, link);
			}
		}
		Files.delete(now);
	}

	/** Finishes what a run has begun that does not live any more. Does nothing where no switchover was begun. */
	static void recover(Path directory) throws IOException {
		Path now = directory.resolve(NOW);
		if (!Files.isSymbolicLink(now)) {
			return;
		}
		Path target = Files.readSymbolicLink(now);
		Optional<WorkDirectory> left = target.getNameCount() == 2 && StagedExport.isLeftover(target.getName(0)) ? WorkDirectory.takeOver(directory.resolve(target.getName(0))) : Optional.empty();
		if (left.isEmpty()) {
			throw new IOException("another user's export was interrupted here; they must run it again first");
		}
		try (WorkDirectory stage = left.get()) {
			new Switchover(stage, target.getName(0).toString()).settle(target.endsWith(WorkDirectory.NEW) ? WorkDirectory.NEW : WorkDirectory.OLD);
		}
	}

	private static boolean leadsThroughNow(Path path) {
		return leadsThroughNow(path, path.getFileName());
	}

	private static boolean leadsThroughNow(Path path, Path name) {
		try {
			return Files.isSymbolicLink(path) && Files.readSymbolicLink(path).equals(Path.of(NOW).resolve(name));
		} catch (IOException e) {
			return false;
		}
	}
}
