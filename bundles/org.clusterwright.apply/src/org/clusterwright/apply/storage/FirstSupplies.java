package org.clusterwright.apply.storage;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;

/** The collected files that belong on a new file system. They are copied while the plan has that mounted. */
public final class FirstSupplies {
	/** On a node, until they are installed. An interrupted apply goes on with what has arrived. */
	public static final String DIRECTORY = Scripts.STATE + "/collected";
	public static final String COMMAND = "sh supply.sh --from " + DIRECTORY + " --keep-modes";

	private final Set<String> offered = new HashSet<>();
	private final Set<String> taken = new HashSet<>();

	/** A restore has none, since its disks have newer ones. */
	void offer(Draft draft) {
		draft.collected().filter(_ -> draft.restoring().isEmpty()).ifPresent(collected -> {
			for (PackingItem item : PackingList.of(draft.cluster(), draft.design().plan()).items()) {
				if (isOnClusterStorage(item) && !collected.pathsOf(item).isEmpty()) {
					offered.add(item.detail());
				}
			}
		});
	}

	public static boolean isOnClusterStorage(PackingItem item) {
		return item.kind() != PackingItem.Kind.IMAGE && !item.detail().isEmpty();
	}

	/** For a step that has just mounted these. A node that needs none of the files has not got any. */
	List<String> commands(List<String> points) {
		List<String> wanted = points.stream().filter(offered::contains).toList();
		taken.addAll(wanted);
		return wanted.isEmpty() ? List.of() : List.of("[ ! -d " + DIRECTORY + " ] || " + COMMAND);
	}

	/** Whether a step of the plan copies it. */
	public boolean takes(PackingItem item) {
		return isOnClusterStorage(item) && taken.contains(item.detail());
	}
}
