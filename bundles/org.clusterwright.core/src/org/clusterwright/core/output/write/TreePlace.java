package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.output.write.TreeUpdate.Cause;
import org.clusterwright.core.output.write.TreeUpdate.Refused;
import org.clusterwright.remote.local.LocalFiles;

/** Why a tree must not or cannot be put into a place, whatever its files are. */
final class TreePlace {
	private TreePlace() {
	}

	/** @param target the directory as {@link TreeWriter} names it */
	static Optional<Refused> refusal(TreeRequest request, Path target) throws IOException {
		Path parent = target.getParent();
		if (parent == null) {
			return refused(Cause.PLACE, target + " cannot be replaced");
		}
		Optional<String> unstorable = LocalFiles.of(target).whyNotStorable(List.of(target.getFileName().toString()));
		if (unstorable.isPresent()) {
			return refused(Cause.PLACE, unstorable.get());
		}
		if (!Files.isDirectory(parent)) {
			return refused(Cause.PLACE, "directory " + parent + " does not exist; create it first");
		}
		if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
			return Files.isWritable(parent) ? Optional.empty() : refused(Cause.PLACE, "no permission to write to " + parent);
		}
		Optional<String> problem = problem(target);
		if (problem.isPresent()) {
			return refused(Cause.PLACE, request.directory() + " " + problem.get());
		}
		if (FlushedDirectory.isEmpty(target)) {
			return Optional.empty();
		}
		Path named = target.resolve(TreeMarker.NAME);
		if (Files.exists(named) && !Files.isReadable(named)) {
			return refused(Cause.PLACE, request.directory() + " was written by " + Files.getOwner(named).getName() + ", and only they may read its passwords; use a directory of your own");
		}
		Optional<TreeMarker> marker = TreeMarker.read(target);
		if (marker.isEmpty()) {
			boolean other = Files.exists(named, LinkOption.NOFOLLOW_LINKS);
			return refused(Cause.NOT_A_TREE, request.directory() + (other ? " was written by another version of clusterwright" : " is not empty and was not written by clusterwright")
					+ ", so it was not changed. Use a new or empty directory");
		}
		if (!marker.get().cluster().equals(request.cluster())) {
			return refused(Cause.OTHER_CLUSTER, request.directory() + " contains the files of cluster " + marker.get().cluster() + " and was not changed. Use another directory for "
					+ request.cluster());
		}
		return Optional.empty();
	}

	/** What keeps a directory from changing places with another one, as the end of a sentence. */
	private static Optional<String> problem(Path target) throws IOException {
		if (Files.isSymbolicLink(target)) {
			return Optional.of("is a symbolic link; use the directory it points to, " + Files.readSymbolicLink(target));
		}
		if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
			return Optional.of("is not a directory");
		}
		if (Path.of("").toAbsolutePath().startsWith(target)) {
			return Optional.of("is your current directory, which cannot be replaced while you are in it; use a directory inside it, such as -o out");
		}
		Optional<String> mounted = LocalFiles.of(target).mountPoint(target);
		if (mounted.isPresent()) {
			return Optional.of(mounted.get().equals(target.toString()) ? "is a mount point and cannot be replaced as a whole; use a directory inside it"
					: "cannot be replaced as a whole, since something is mounted on " + mounted.get());
		}
		if (!Files.isWritable(target.getParent())) {
			return Optional.of("is replaced as a whole, which requires write permission on " + target.getParent() + "; use a directory inside it");
		}
		return Optional.empty();
	}

	private static Optional<Refused> refused(Cause cause, String reason) {
		return Optional.of(new Refused(cause, reason));
	}
}
