package org.clusterwright.formats.imports;

import java.util.Objects;
import java.util.Optional;

/**
 * A file to import.
 *
 * @param name    what the user calls it
 * @param path    its path on the node
 * @param node    the node it belongs to, if known
 * @param alone   whether it was named by itself rather than found in a folder or archive
 * @param root    the same for all files that come from one machine
 * @param problem why it could not be read; its text is empty then
 */
public record FoundFile(String name, String path, Optional<String> node, String text, boolean alone, String root, Optional<String> problem) {
	public FoundFile {
		Objects.requireNonNull(name);
		Objects.requireNonNull(path);
		Objects.requireNonNull(node);
		Objects.requireNonNull(text);
	}

	public FoundFile(String name, String path, Optional<String> node, String text, boolean alone) {
		this(name, path, node, text, alone, name.substring(0, name.lastIndexOf('/') + 1), Optional.empty());
	}

	public FoundFile withNode(Optional<String> owner) {
		return new FoundFile(name, path, owner, text, alone, root, problem);
	}

	/** The last part of the path. */
	public String fileName() {
		return path.substring(path.lastIndexOf('/') + 1);
	}
}
