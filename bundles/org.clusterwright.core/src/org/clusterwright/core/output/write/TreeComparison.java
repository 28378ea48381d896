package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.files.TreeScan;
import org.clusterwright.remote.local.LocalFiles;

/** Compares files on their way into a directory with what is there, and decides of each path what the new tree has there. */
final class TreeComparison {
	private final TreeRequest request;
	private final Path target;
	private final TreeScan scan;
	private final TreeMarker before;
	private final SortedMap<String, String> written;
	private final Map<String, TreeFile> generated = new TreeMap<>();
	/** What the new tree takes from the old one: the path there, and here. */
	private final SortedMap<String, String> taken = new TreeMap<>();
	private final List<TreeFile> fresh = new ArrayList<>();
	private final SortedMap<String, String> sums = new TreeMap<>();
	private final List<String> added = new ArrayList<>();
	private final List<String> replaced = new ArrayList<>();
	private final List<String> removed = new ArrayList<>();
	private final List<String> kept = new ArrayList<>();
	private final SortedMap<String, String> aside = new TreeMap<>();
	private final List<String> foreign = new ArrayList<>();
	private final Optional<String> obstacle;

	/** @param before what the last run wrote */
	TreeComparison(TreeRequest request, Path target, TreeScan scan, TreeMarker before) throws IOException {
		this.request = request;
		this.target = target;
		this.scan = scan;
		this.before = before;
		this.written = before.sums();
		request.files().forEach(f -> generated.put(f.relative(), f));
		for (TreeFile file : generated.values()) {
			compare(file);
		}
		Set<String> ours = parents(generated.keySet());
		ours.addAll(parents(written.keySet()));
		for (String path : scan.entries().keySet()) {
			if (!path.equals(TreeMarker.NAME) && !generated.containsKey(path)) {
				keepOrRemove(path, ours);
			}
		}
		obstacle = findObstacle();
	}

	/** Whether nothing is to be done: the tree is as it should be, or cannot become so. */
	boolean isSettled() {
		return obstacle.isPresent() || added.isEmpty() && replaced.isEmpty() && removed.isEmpty() && aside.isEmpty() && marker().equals(before);
	}

	TreeUpdate update() {
		if (obstacle.isPresent()) {
			return new TreeUpdate.Refused(TreeUpdate.Cause.PLACE, obstacle.get());
		}
		return new TreeUpdate.Changes(target, generated.size(), added, replaced, removed, kept, aside, foreign);
	}

	/** What keeps the tree from being written, as a sentence for the user. */
	private Optional<String> findObstacle() {
		Set<String> parents = parents(generated.keySet());
		for (String path : scan.entries().keySet()) {
			if (parents.contains(path) && !scan.isDirectory(path)) {
				return Optional.of(target.resolve(path) + " is not a directory, but files must be generated under it; move it aside");
			}
			if (scan.isDirectory(path) && !Files.isWritable(target.resolve(path))) {
				return Optional.of("no permission to replace " + target.resolve(path) + "; use a directory of your own");
			}
		}
		List<String> paths = new ArrayList<>(generated.keySet());
		paths.addAll(taken.values());
		return LocalFiles.of(target).whyNotStorable(paths)
				.map(reason -> reason + "; nothing was written. Use another name, or export archives instead");
	}

	/** The files to be written anew. */
	List<TreeFile> fresh() {
		return fresh;
	}

	/** What was there when it was compared. */
	TreeScan scan() {
		return scan;
	}

	/** What is taken over as it is, files and directories, from a path in the old tree to one in the new. */
	SortedMap<String, String> taken() {
		return taken;
	}

	TreeMarker marker() {
		return new TreeMarker(request.cluster(), sums);
	}

	private void compare(TreeFile file) throws IOException {
		String path = file.relative();
		String sum = Sha256.of(file.content());
		if (!scan.entries().containsKey(path)) {
			added.add(path);
			write(file, sum);
			return;
		}
		String there = scan.isFile(path) ? Sha256.of(target.resolve(path)) : "";
		if (there.equals(sum) && LocalFiles.of(target).hasMode(target.resolve(path), file.mode())) {
			taken.put(path, path);
			sums.put(path, sum);
		} else if (there.equals(sum) || there.equals(written.get(path))) {
			replaced.add(path);
			write(file, sum);
		} else if (request.edited() == TreeRequest.Edited.PUT_ASIDE && !scan.isDirectory(path)) {
			putAside(path);
			write(file, sum);
		} else {
			kept.add(path);
			keep(path);
		}
	}

	private void putAside(String path) {
		String place = free(TreeWriter.ASIDE + "/" + path);
		aside.put(path, place);
		taken.put(path, place);
	}

	private void write(TreeFile file, String sum) {
		fresh.add(file);
		sums.put(file.relative(), sum);
	}

	/** Its old sum goes on saying that it was ours: should the edit be taken back, it is replaced again. */
	private void keep(String path) {
		taken.put(path, path);
		if (written.containsKey(path)) {
			sums.put(path, written.get(path));
		}
	}

	private void keepOrRemove(String path, Set<String> ours) throws IOException {
		if (written.containsKey(path)) {
			if (!request.scope().test(path)) {
				keep(path);
			} else if (scan.isFile(path) && Sha256.of(target.resolve(path)).equals(written.get(path))) {
				removed.add(path);
			} else if (request.edited() == TreeRequest.Edited.PUT_ASIDE && !scan.isDirectory(path)) {
				putAside(path);
			} else {
				kept.add(path);
				keep(path);
			}
		} else if (!ours.contains(path)) {
			taken.put(path, path);
			String parent = parent(path);
			if (!path.equals(TreeWriter.ASIDE) && !path.startsWith(TreeWriter.ASIDE + "/") && (parent.isEmpty() || ours.contains(parent))) {
				foreign.add(scan.isDirectory(path) ? path + "/" : path);
			}
		}
	}

	/** All directories above these paths. */
	private static Set<String> parents(Collection<String> paths) {
		Set<String> parents = new HashSet<>();
		for (String path : paths) {
			for (String parent = parent(path); !parent.isEmpty() && parents.add(parent);) {
				parent = parent(parent);
			}
		}
		return parents;
	}

	private static String parent(String path) {
		return path.substring(0, Math.max(0, path.lastIndexOf('/')));
	}

	private String free(String path) {
		String name = path;
		for (int i = 2; scan.entries().containsKey(name); i++) {
			name = path + "." + i;
		}
		return name;
	}
}
