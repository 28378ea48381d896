package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanText;

/**
 * A file that is not on a node as the design has it, or that is not in effect there yet. The texts have placeholders
 * for secrets that stay, and may hold passwords that the design does not know as secrets; only {@link #diff} is fit to
 * be shown.
 *
 * @param before         the version that is in effect; empty if there is none
 * @param after          empty if the file has left the design
 * @param missingSecrets those for which the node has no value
 * @param hasNewSecret   whether a secret in it gets another value
 * @param resetsRights   whether it gets the design's mode and owner, even if they are wider than the node's
 * @param isWritten      whether the disk has it already, and it only waits to take effect
 */
public record FileChange(String node, String path, Optional<String> before, Optional<String> after, String diff,
		Set<String> missingSecrets, boolean hasNewSecret, boolean isOnSharedStorage, boolean resetsRights,
		boolean isWritten) {

	/** In a file, the line above those of an earlier design that a change still needs. */
	public static final String KEPT = "# The lines below stay until the change has ended.";
	private static final Pattern COMMENT = Pattern.compile("<!--.*-->");
	private static final Pattern BLANKS = Pattern.compile("\\s+");

	public FileChange(String node, String path, Optional<String> before, Optional<String> after, String diff,
			Set<String> missingSecrets, boolean hasNewSecret, boolean isOnSharedStorage) {
		this(node, path, before, after, diff, missingSecrets, hasNewSecret, isOnSharedStorage, false, false);
	}

	public FileKind kind() {
		return FileKind.of(path);
	}

	public boolean isRemoved() {
		return after.isEmpty();
	}

	/** Whether only comments, blank lines, spacing or the mode change. */
	public boolean isCosmetic() {
		if (hasNewSecret || before.isEmpty() || after.isEmpty()) {
			return false;
		} else if (isWritten && before.equals(after) && kind().needsBoot()) {
			// A rollback has written it, and the node may have booted with the version in between.
			return false;
		} else if (path.startsWith(NetplanDevice.DIRECTORY + "/")) {
			return NetplanText.isSame(before.get(), after.get());
		}
		return before.equals(after) || statements(before.get()).equals(statements(after.get()));
	}

	/** The lines that a program reads, with single spaces. */
	public static List<String> statements(String text) {
		List<String> statements = new ArrayList<>();
		for (String line : text.lines().map(String::strip).toList()) {
			if (!line.isEmpty() && !line.startsWith("#") && !COMMENT.matcher(line).matches()) {
				statements.add(BLANKS.matcher(line).replaceAll(" "));
			}
		}
		return statements;
	}

	public static List<String> nodes(Collection<FileChange> files) {
		return files.stream().map(FileChange::node).distinct().toList();
	}

	@Override
	public String toString() {
		return path + " on " + node;
	}
}
