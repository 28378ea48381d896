package org.clusterwright.core.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;

/** What each box of a storage diagram is stored on. */
public final class StoragePaths {
	/** For a diagram without paths. */
	public static final StoragePaths NONE = new StoragePaths();

	private final Map<Shape, List<Shape>> needs = new HashMap<>();
	private final Map<StoragePart.Key, List<Box>> boxes = new HashMap<>();
	private final Map<Box, StoragePart.Key> keys = new HashMap<>();

	StoragePaths() {
	}

	void add(StoragePart.Key key, Box box) {
		keys.put(box, key);
		boxes.computeIfAbsent(key, _ -> new ArrayList<>()).add(box);
	}

	void need(Shape user, Shape needed) {
		needs.computeIfAbsent(user, _ -> new ArrayList<>()).add(needed);
	}

	/** The selected things on every node, and the boxes and lines from there down to the disks. */
	public Set<Shape> below(List<Box> selected) {
		Set<Shape> path = new LinkedHashSet<>();
		Deque<Shape> open = new ArrayDeque<>();
		selected.forEach(box -> open.addAll(boxes.getOrDefault(keys.get(box), List.of())));
		while (!open.isEmpty()) {
			Shape shape = open.remove();
			if (path.add(shape)) {
				open.addAll(needs.getOrDefault(shape, List.of()));
				if (shape instanceof Box box && box.kind() == Kind.DRBD) {
					open.addAll(boxes.get(keys.get(box)));
				}
			}
		}
		return path;
	}
}
