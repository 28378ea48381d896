package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.core.output.write.TreeFile;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.core.output.write.TreeWriter;
import org.clusterwright.formats.NativePath;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random runs over a tree that somebody works in meanwhile: nothing that was typed is ever lost, and what is not kept is as the design says. */
class TreeLawTest {
	private static final int ROUNDS = 60;
	private static final List<String> PLACES = List.of("one/etc/a", "one/etc/b", "one/etc/c/d", "two/etc/a", "two/x", "notes", "one/etc/mine", "two/own/file");

	@TempDir
	Path top;
	private final Random random = new Random(11);
	private int number;

	@Test
	void nothingThatWasTypedIsLost() throws IOException {
		Path out = top.resolve("out");
		for (int round = 0; round < ROUNDS; round++) {
			List<String> typed = Files.exists(out) ? work(out) : List.of();
			List<TreeFile> files = files();
			TreeRequest.Edited edited = random.nextInt(4) == 0 ? TreeRequest.Edited.PUT_ASIDE : TreeRequest.Edited.KEEP;
			String node = random.nextInt(3) == 0 ? "one/" : "";
			List<TreeFile> selected = files.stream().filter(f -> f.relative().startsWith(node)).toList();
			TreeRequest request = new TreeRequest(out, "c", selected, path -> path.startsWith(node), edited);
			TreeUpdate foreseen = TreeWriter.compare(request);
			TreeUpdate update = TreeWriter.write(request, new NullProgressMonitor());
			assertEquals(foreseen, update);
			TreeMap<String, String> tree = tree(out);
			typed.forEach(t -> assertTrue(tree.containsValue(t), () -> t + " is lost: " + update + tree));
			if (update instanceof TreeUpdate.Changes changes) {
				selected.stream().filter(f -> !changes.kept().contains(f.relative())).forEach(f -> assertEquals(f.text(), tree.get(f.relative())));
				assertTrue(assertInstanceOf(TreeUpdate.Changes.class, TreeWriter.write(request, new NullProgressMonitor())).isNone() || edited == TreeRequest.Edited.PUT_ASIDE, "a second run has nothing to do");
			}
		}
		try (Stream<Path> left = Files.list(top)) {
			assertEquals(List.of(out), left.toList());
		}
	}

	private List<TreeFile> files() {
		List<TreeFile> files = new ArrayList<>();
		for (String place : PLACES.subList(0, 5)) {
			if (random.nextInt(4) > 0) {
				int slash = place.indexOf('/');
				files.add(new TreeFile(place.substring(0, slash), new NativePath(place.substring(slash)), 0644, ("made " + random.nextInt(3)).getBytes(StandardCharsets.UTF_8)));
			}
		}
		return files;
	}

	/** What somebody does between two runs; gives all texts of theirs that are there. */
	private List<String> work(Path out) throws IOException {
		for (int i = random.nextInt(4); i > 0; i--) {
			Path place = out.resolve(PLACES.get(random.nextInt(PLACES.size())));
			if (random.nextInt(4) == 0) {
				Files.deleteIfExists(place);
			} else if (Files.isDirectory(place.getParent()) || Files.notExists(place.getParent())) {
				Files.createDirectories(place.getParent());
				Files.writeString(place, "typed " + ++number);
			}
		}
		return tree(out).values().stream().filter(t -> t.startsWith("typed")).toList();
	}

	private static TreeMap<String, String> tree(Path out) throws IOException {
		TreeMap<String, String> tree = new TreeMap<>();
		try (Stream<Path> all = Files.walk(out)) {
			for (Path file : all.filter(Files::isRegularFile).toList()) {
				tree.put(out.relativize(file).toString(), Files.readString(file));
			}
		}
		return tree;
	}
}
