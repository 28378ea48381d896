package org.clusterwright.apply.review;

import java.util.List;
import java.util.stream.Stream;

/**
 * One difference between two outlines.
 *
 * @param oldPath the labels that lead to it in the old one
 * @param newPath the same in the new one; they differ after a renaming
 * @param text    with the old and the new value
 */
record Change(List<String> oldPath, List<String> newPath, String text) {
	/** Whether the other change is to the same thing, or to a part of it. */
	boolean covers(Change other) {
		return Stream.of(oldPath, newPath).anyMatch(own -> Stream.of(other.oldPath, other.newPath)
				.anyMatch(path -> path.size() >= own.size() && path.subList(0, own.size()).equals(own)));
	}

	boolean coversAny(List<Change> others) {
		return others.stream().anyMatch(this::covers);
	}

	static List<String> texts(List<Change> changes) {
		return changes.stream().map(Change::text).distinct().toList();
	}
}
