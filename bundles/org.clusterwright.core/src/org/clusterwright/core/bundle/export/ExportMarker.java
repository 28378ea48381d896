package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.remote.local.LocalFiles;

/** The file in a directory of exports that says which files are ours there, of which cluster, and their sums: what it does not name, or what has another sum now, is never replaced. */
final class ExportMarker {
	static final String NAME = ".clusterwright-export";
	private static final String FIRST_LINE = "clusterwright-export 2";
	private static final int FIELDS = 3;

	/** Whose a file is, and the sum that it was written with. */
	private record Written(String cluster, String sum) {
	}

	/** By path below the directory: an archive, or a file in a tree. */
	private final TreeMap<String, Written> files = new TreeMap<>();

	static ExportMarker of(Path directory) throws IOException {
		ExportMarker marker = new ExportMarker();
		Path file = directory.resolve(NAME);
		if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
			List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
			if (!lines.isEmpty() && lines.get(0).equals(FIRST_LINE)) {
				for (String line : lines.subList(1, lines.size())) {
					String[] fields = line.split("\t", FIELDS);
					if (fields.length == FIELDS && BundlePath.complaintOfTop(top(fields[2])).isEmpty()) {
						marker.files.put(fields[2], new Written(fields[1], fields[0]));
					}
				}
			}
		}
		return marker;
	}

	private static String top(String path) {
		return path.split("/", 2)[0];
	}

	/** Why a name in the directory must not be replaced by an export of the cluster, as the end of a sentence. */
	Optional<String> whyNotOurs(Path directory, String cluster, String name) throws IOException {
		Path path = directory.resolve(name);
		if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
			return Optional.empty();
		}
		Optional<String> owner = files.entrySet().stream().filter(e -> top(e.getKey()).equals(name)).map(e -> e.getValue().cluster()).findFirst();
		if (owner.isEmpty()) {
			return Optional.of("was not written by clusterwright");
		}
		if (!owner.get().equals(cluster)) {
			return Optional.of("belongs to another cluster, " + owner.get());
		}
		if (Files.isSymbolicLink(path)) {
			return Optional.of("is a symbolic link");
		}
		List<Path> there;
		try (Stream<Path> all = Files.walk(path)) {
			there = all.filter(p -> !Files.isDirectory(p, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
		}
		for (Path file : there) {
			Written written = files.get(LocalFiles.withSlashes(directory.relativize(file)));
			if (written == null) {
				return Optional.of(file.equals(path) ? "was not written by clusterwright" : "contains a file that clusterwright did not write (" + path.relativize(file) + ")");
			}
			if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || !Sha256.of(file).equals(written.sum())) {
				return Optional.of("was changed after it was exported" + (file.equals(path) ? "" : " (" + path.relativize(file) + ")"));
			}
		}
		return Optional.empty();
	}

	/** The names in the directory that are the cluster's. */
	List<String> of(String cluster) {
		return new ArrayList<>(files.keySet().stream().filter(path -> files.get(path).cluster().equals(cluster)).map(ExportMarker::top).distinct().toList());
	}

	/** {@code sums} are those of the new files, by their paths below the directory. */
	void add(String cluster, Map<String, String> sums) {
		sums.forEach((path, sum) -> files.put(path, new Written(cluster, sum)));
	}

	void remove(List<String> names) {
		files.keySet().removeIf(p -> names.contains(top(p)));
	}

	byte[] text() {
		StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
		files.forEach((path, written) -> text.append(written.sum()).append('\t').append(written.cluster()).append('\t').append(path).append('\n'));
		return text.toString().getBytes(StandardCharsets.UTF_8);
	}
}
