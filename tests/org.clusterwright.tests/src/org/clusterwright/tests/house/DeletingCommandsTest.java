package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** We delete no user's files, so each command that deletes needs a reason in the table. */
class DeletingCommandsTest {
	private static final String TABLE = "testdata/deleting-commands.txt";
	private static final Pattern IN_SCRIPT = Pattern.compile(
			"(?<![\\w.-])(rm|rmi|unlink|shred|truncate|wipefs|blkdiscard|[lp]vremove|vgremove) | -delete\\b");
	/** Java's strings also hold advice, and the tag "rm" of cluster.conf. */
	private static final Pattern IN_JAVA = Pattern.compile("\\brm -\\w*[rf]| -delete\\b");

	@Test
	void eachHasAReason() throws IOException {
		Map<String, Long> explained = new TreeMap<>();
		Designs.read(TABLE).lines().filter(line -> !line.startsWith("#")).map(line -> line.split(" +", 3))
				.filter(row -> row.length == 3).forEach(row -> explained.put(row[0], Long.valueOf(row[1])));
		assertEquals(explained, found(), "Set a user's files aside instead. For our own, correct " + TABLE);
	}

	private static Map<String, Long> found() throws IOException {
		Map<String, Long> counts = new TreeMap<>();
		try (Stream<Path> all = Files.walk(Designs.root().resolve("bundles"))) {
			for (Path file : all.filter(DeletingCommandsTest::isSource).toList()) {
				String name = file.getFileName().toString();
				Pattern command = name.endsWith(".sh") ? IN_SCRIPT : IN_JAVA;
				long count = Files.readString(file).lines().filter(line -> !line.strip().startsWith("#"))
						.flatMap(line -> command.matcher(line).results()).count();
				if (count > 0) {
					counts.merge(file.getParent().getFileName() + "/" + name, count, Long::sum);
				}
			}
		}
		return counts;
	}

	/** A practice cluster is made to be thrown away. */
	private static boolean isSource(Path file) {
		String path = Designs.root().relativize(file).toString().replace('\\', '/');
		return path.matches("bundles/[^/]+/src/.*\\.(sh|java)") && !path.contains("/practice/");
	}
}
