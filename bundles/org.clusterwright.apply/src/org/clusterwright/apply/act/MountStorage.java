package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.core.runbook.DiskCommands;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.text.ShellQuote;

/** Mounts a file system by hand. That hides what is at its mount point, so each way of doing it sees to that. */
public final class MountStorage {
	/** A test for after {@link #forFirstData}: the file system was empty, and has just got its files. */
	public static final String HAS_COPIED = "echo \"$said\" | grep -q ^Copying";

	private MountStorage() {
	}

	/** For a volume that stays mounted. Nothing tells who uses the files at its point, so there may be none. */
	public static List<String> onEmptyPoint(EffectiveVolume volume) {
		String path = volume.mount().orElseThrow().point().value();
		String isMounted = "mountpoint -q " + quote(path);
		return List.of(ShellLines.require(isMounted + " || " + ShellLines.hasNoFiles(path, false),
				path + " cannot be read, or holds files, which the new volume would hide. "
						+ "Move them away, apply again, and move them onto the volume"),
				isMounted + " || " + Storage.mountCommand(volume));
	}

	/**
	 * For a service's new file system, which first gets the files that are at its point.
	 *
	 * @param isNested whether those are on another new file system. Otherwise a package's empty database stays behind.
	 */
	public static List<String> forFirstData(ServiceDisk disk, DiskCommands runbook, boolean isNested) {
		String copy = CopyFilesStep.call("first", disk.mountPoint(), disk.device(), disk.type())
				+ (disk.hasDatabase() && !isNested ? " database" : "");
		return Stream.concat(Stream.of("said=$(" + copy + ")", "[ -z \"$said\" ] || echo \"$said\""),
				overItsPoint(disk, runbook).stream()).toList();
	}

	/** For one that has got those files, or whose user leaves them. */
	public static List<String> overItsPoint(ServiceDisk disk, DiskCommands runbook) {
		return List.of(runbook.makeMountPoint(), "findmnt --source " + quote(disk.device()) + " --mountpoint "
				+ quote(disk.mountPoint()) + " >/dev/null || " + runbook.mount());
	}

	/** Runs commands whose mounts no other process sees, for a path that a running service uses. */
	public static String privately(List<String> commands) {
		return "unshare --mount --propagation slave sh -ec "
				+ ShellQuote.single(String.join("; ", commands).replace("then; ", "then "));
	}
}
