package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.SortedMap;
import java.util.TreeMap;

import org.clusterwright.remote.local.FileFacts;
import org.clusterwright.remote.local.LocalFiles;

/** What a path names and what lies below it, no link followed, by paths below it; two scans are equal when nobody changed anything between them. */
public record TreeScan(SortedMap<String, Stamp> entries) {

	/** Enough to notice a change without reading the content; of a directory only that it is the same one. */
	public record Stamp(Kind kind, int mode, Object key, long size, FileTime time) {
	}

	public enum Kind {
		FILE, DIRECTORY, OTHER
	}

	/** Of a directory's content; empty where there is none. */
	public static TreeScan of(Path top) throws IOException {
		SortedMap<String, Stamp> entries = new TreeMap<>();
		if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
			try (OpenDirectory parent = OpenDirectory.of(top.toAbsolutePath().getParent()); OpenDirectory directory = parent.enter(top.getFileName())) {
				scan(directory, "", entries);
			}
		}
		return new TreeScan(entries);
	}

	/** Of a file or directory itself, and of a directory's content; empty where there is nothing. */
	public static TreeScan withTop(Path top) throws IOException {
		TreeScan scan = of(top);
		try {
			scan.entries.put("", stamp(LocalFiles.of(top).facts(top)));
		} catch (NoSuchFileException e) {
			// Nothing is there.
		}
		return scan;
	}

	private static void scan(OpenDirectory directory, String prefix, SortedMap<String, Stamp> entries) throws IOException {
		for (Path name : directory.names()) {
			Stamp stamp = stamp(directory.facts(name));
			entries.put(prefix + name, stamp);
			if (stamp.kind() == Kind.DIRECTORY) {
				try (OpenDirectory inner = directory.enter(name)) {
					scan(inner, prefix + name + "/", entries);
				}
			}
		}
	}

	private static Stamp stamp(FileFacts facts) {
		Kind kind = facts.isDirectory() ? Kind.DIRECTORY : facts.isFile() ? Kind.FILE : Kind.OTHER;
		return new Stamp(kind, facts.mode() & 0777, facts.identity(),
				facts.isDirectory() ? 0 : facts.size(), facts.isDirectory() ? FileTime.fromMillis(0) : facts.time());
	}

	public boolean isFile(String path) {
		return entries.containsKey(path) && entries.get(path).kind() == Kind.FILE;
	}

	public boolean isDirectory(String path) {
		return entries.containsKey(path) && entries.get(path).kind() == Kind.DIRECTORY;
	}

	/** Whether this can be a copy of what was there under that name. */
	public boolean isLike(String path, Path copy) throws IOException {
		Stamp now = stamp(LocalFiles.of(copy).facts(copy));
		Stamp then = entries.get(path);
		return then != null && now.kind() == then.kind() && (now.kind() != Kind.FILE || now.size() == then.size() && now.time().toMillis() == then.time().toMillis());
	}

	/** Whether this is what was there under that name. */
	public boolean isStill(String path, Path now) throws IOException {
		return entries.containsKey(path) && entries.get(path).key().equals(LocalFiles.of(now).facts(now).identity());
	}
}
