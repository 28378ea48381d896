package org.clusterwright.core.write;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.core.write.TreeUpdate.Cause;
import org.clusterwright.core.write.TreeUpdate.Refused;

/** Why a tree must not or cannot be put into a place, whatever its files are. */
final class TreePlace {
	/** How blanks and the like are written in the list of mounts. */
	private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

	private TreePlace() {
	}

	/** @param target the directory as {@link TreeWriter} names it */
	static Optional<Refused> refusal(TreeRequest request, Path target) throws IOException {
		Path parent = target.getParent();
		if (parent == null) {
			return refused(Cause.PLACE, target + " cannot be replaced");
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
		Optional<String> mounted = mounted(target);
		if (mounted.isPresent()) {
			return Optional.of(mounted.get().equals(target.toString()) ? "is a mount point and cannot be replaced as a whole; use a directory inside it"
					: "cannot be replaced as a whole, since something is mounted on " + mounted.get());
		}
		if (!Files.isWritable(target.getParent())) {
			return Optional.of("is replaced as a whole, which requires write permission on " + target.getParent() + "; use a directory inside it");
		}
		return Optional.empty();
	}

	/** A mount point at a directory or below: what is mounted there would go with the old tree. */
	private static Optional<String> mounted(Path directory) throws IOException {
		Path mounts = Path.of("/proc/self/mounts");
		if (!Files.isReadable(mounts)) {
			return Optional.empty();
		}
		// Other people's names may be in any encoding.
		return new String(Files.readAllBytes(mounts), StandardCharsets.UTF_8).lines().map(l -> unescaped(l.split(" ")[1])).filter(p -> (p + "/").startsWith(directory + "/")).findFirst();
	}

	private static String unescaped(String name) {
		return OCTAL.matcher(name).replaceAll(m -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(m.group(1), 8))));
	}

	private static Optional<Refused> refused(Cause cause, String reason) {
		return Optional.of(new Refused(cause, reason));
	}
}
