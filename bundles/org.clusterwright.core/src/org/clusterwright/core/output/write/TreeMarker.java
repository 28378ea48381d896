package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file at the top of a written tree that says whose it is, and what was written with its sums: what it does not name, or what has another sum now, is the user's.
 * {@code sha256sum -c .clusterwright-tree} reads it too.
 */
public record TreeMarker(String cluster, SortedMap<String, String> sums) {
	public static final String NAME = ".clusterwright-tree";
	private static final String FIRST_WORDS = "# clusterwright-tree 2 ";
	private static final Pattern LINE = Pattern.compile("([0-9a-f]{64})  ([^/]+/.+)");

	public byte[] text() {
		StringBuilder text = new StringBuilder(FIRST_WORDS).append(cluster).append('\n');
		sums.forEach((path, sum) -> text.append(sum).append("  ").append(path).append('\n'));
		return text.toString().getBytes(StandardCharsets.UTF_8);
	}

	/** What the last run wrote into a directory, as paths below it; nothing where that cannot be told. */
	public static List<String> written(Path directory) {
		try {
			return read(directory).map(m -> List.copyOf(m.sums.keySet())).orElse(List.of());
		} catch (IOException e) {
			return List.of();
		}
	}

	/** Absent where the directory has no marker, or one that we do not understand. */
	static Optional<TreeMarker> read(Path directory) throws IOException {
		Path file = directory.resolve(NAME);
		if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
			return Optional.empty();
		}
		List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
		if (lines.isEmpty() || !lines.get(0).startsWith(FIRST_WORDS)) {
			return Optional.empty();
		}
		SortedMap<String, String> sums = new TreeMap<>();
		for (String line : lines.subList(1, lines.size())) {
			Matcher parts = LINE.matcher(line);
			if (parts.matches() && directory.resolve(parts.group(2)).normalize().startsWith(directory.normalize())) {
				sums.put(parts.group(2), parts.group(1));
			}
		}
		return Optional.of(new TreeMarker(lines.get(0).substring(FIRST_WORDS.length()), sums));
	}
}
