package org.clusterwright.tests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.core.output.diff.LineDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.model.effective.EffectiveCluster;
import org.junit.jupiter.api.Assertions;

/** Golden trees: testdata/AREA/CASE/input.cluster becomes testdata/AREA/CASE/expected/NODE/PATH. -Dgolden.update=true rewrites them. */
public final class Golden {
	private Golden() {
	}

	/** Directories of the cases of an area. */
	public static Stream<Path> cases(String area) {
		try {
			return Files.list(Designs.root().resolve("testdata").resolve(area)).filter(p -> Files.exists(p.resolve("input.cluster"))).sorted();
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	/** All files of the formats, as NODE/PATH to content; cluster-wide files under "all". Checks on the way that every character is traced. */
	public static TreeMap<String, String> generate(EffectiveCluster cluster, List<NativeFormat> formats) {
		TreeMap<String, String> tree = new TreeMap<>();
		for (NativeFormat format : formats) {
			for (NativeFile file : format.generate(cluster)) {
				String where = file.node().map(n -> n.name().value()).orElse("all") + file.path();
				Assertions.assertNull(tree.put(where, file.content().text()), "generated twice: " + where);
				assertTraced(where, file);
			}
		}
		return tree;
	}

	public static void assertTraced(String where, NativeFile file) {
		int at = 0;
		for (TracedSpan span : file.content().spans()) {
			Assertions.assertEquals(at, span.start(), () -> "gap in the trace of " + where);
			at = span.end();
		}
		Assertions.assertEquals(file.content().text().length(), at, () -> "untraced end of " + where);
	}

	/** As {@link #assertTree(Path, TreeMap)}, but only the first script of a kind is kept whole, the tutorial's: of the others the lines that differ from it. What they share changes one golden file. */
	public static void assertTree(Path expected, TreeMap<String, String> actual, TreeMap<String, String> tutorial) {
		TreeMap<String, String> shortened = new TreeMap<>(actual);
		shortened.replaceAll((path, text) -> path.endsWith(".sh")
				? tutorial.entrySet().stream().filter(e -> e.getKey().endsWith(".sh") && kind(e.getKey()).equals(kind(path))).findFirst().filter(e -> !e.getValue().equals(text) || !e.getKey().equals(path))
						.map(e -> ownLines(e.getValue(), text)).orElse(text)
				: text);
		assertTree(expected, shortened);
	}

	/** "partition" of 20-partition-sda.sh, "drbd-create" of 30-drbd-create-md.sh, "vm" of vm1.sh. */
	private static String kind(String script) {
		return script.replaceFirst(".*/", "").replaceFirst("\\.sh$", "").replaceFirst("^\\d+-", "").replaceFirst("-[^-]+$", "").replaceFirst("^([a-z]+)\\d+$", "$1");
	}

	private static String ownLines(String tutorial, String text) {
		List<String> lines = LineDiff.lines(text);
		StringBuilder own = new StringBuilder();
		int at = 0;
		for (LineDiff.Change change : LineDiff.of(tutorial, text)) {
			own.append(change.rightStart() > at || change.onlyRemoves() ? "\u2026\n" : "");
			lines.subList(change.rightStart(), change.rightEnd()).forEach(l -> own.append(l).append('\n'));
			at = change.rightEnd();
		}
		return own.append(at < lines.size() ? "\u2026\n" : "").toString();
	}

	/** Compares a tree with the expected directory, or rewrites the directory when told. What all steps begin with is left out: it has tests of its own. */
	public static void assertTree(Path expected, TreeMap<String, String> actual) {
		actual.replaceAll((path, text) -> path.endsWith(".sh") ? text.replaceFirst("(?s)\nset -eu\n.*?\n([^\n]* \\|\\| )?here\n", "\n\u2026\n") : text);
		try {
			if (Boolean.getBoolean("golden.update")) {
				if (Files.exists(expected)) {
					try (Stream<Path> old = Files.walk(expected)) {
						old.sorted(java.util.Comparator.reverseOrder()).forEach(p -> p.toFile().delete());
					}
				}
				for (var e : actual.entrySet()) {
					Files.createDirectories(expected.resolve(e.getKey()).getParent());
					Files.writeString(expected.resolve(e.getKey()), e.getValue());
				}
				return;
			}
			TreeMap<String, String> wanted = new TreeMap<>();
			if (Files.exists(expected)) {
				try (Stream<Path> files = Files.walk(expected)) {
					for (Path p : files.filter(Files::isRegularFile).toList()) {
						wanted.put(expected.relativize(p).toString(), Files.readString(p));
					}
				}
			}
			Assertions.assertEquals(String.join("\n", wanted.keySet()), String.join("\n", actual.keySet()), "the files of " + expected);
			wanted.forEach((path, text) -> Assertions.assertEquals(text, actual.get(path), path));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}
