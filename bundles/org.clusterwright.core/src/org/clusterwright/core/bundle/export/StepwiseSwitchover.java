package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.files.TreeScan;
import org.clusterwright.core.files.WorkDirectory;
import org.clusterwright.remote.local.LocalFiles;

/**
 * Replaces an export where {@link Switchover} has no links: on Windows and on memory sticks. All old bundles leave
 * before the first new one arrives, so the two are never mixed. A failure undoes the moves. After a kill, the next
 * export undoes them, or finishes them if the new marker has arrived.
 */
final class StepwiseSwitchover {
	private record Move(Path from, Path to) {
	}

	private final WorkDirectory stage;
	private final LocalFiles files;
	private final Path fresh;
	private final Path old;
	/** Exists while the directory is incomplete. */
	private final Path moving;

	StepwiseSwitchover(WorkDirectory stage) {
		this.stage = stage;
		files = LocalFiles.of(stage.path());
		fresh = stage.path().resolve(WorkDirectory.NEW);
		old = stage.path().resolve(WorkDirectory.OLD);
		moving = stage.path().resolve(WorkDirectory.LINKS).resolve(".moving");
	}

	/** @param before as for {@link Switchover#replace}, with the marker first */
	void replace(Map<String, TreeScan> before) throws IOException {
		List<Move> done = new ArrayList<>();
		Files.createFile(moving);
		stage.setKept(true);
		try {
			for (String name : List.copyOf(before.keySet()).reversed()) {
				Path place = stage.place().resolve(name);
				if (!before.get(name).equals(TreeScan.withTop(place))) {
					throw new Switchover.Changed(name);
				}
				move(place, old.resolve(name), done);
			}
			for (String name : before.keySet()) {
				move(fresh.resolve(name), stage.place().resolve(name), done);
			}
		} catch (IOException e) {
			for (Move move : done.reversed()) {
				files.rename(move.to(), move.from());
			}
			end();
			throw e;
		}
		end();
	}

	private void move(Path from, Path to, List<Move> done) throws IOException {
		if (Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
			files.rename(from, to);
			done.add(new Move(from, to));
		}
	}

	/** Does nothing unless the stage's process ended in the middle of {@link #replace}. */
	void recover() throws IOException {
		if (!Files.exists(moving)) {
			return;
		}
		stage.setKept(true);
		try (Stream<Path> waiting = Files.list(Files.exists(fresh.resolve(ExportMarker.NAME)) ? old : fresh)) {
			for (Path one : waiting.toList()) {
				Path place = stage.place().resolve(one.getFileName());
				if (!Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
					files.rename(one, place);
				}
			}
		}
		end();
	}

	private void end() throws IOException {
		files.flush(stage.place());
		files.delete(moving);
		stage.setKept(false);
	}
}
