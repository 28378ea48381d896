package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.List;

/** The most that a practice cluster may take of the machine. {@code cpuPercent} counts 100 for each processor. */
record Limits(int memoryMiB, int tasks, int cpuPercent, int diskMiB) {
	/** The unpacked image takes 400 MiB. A node needs 200 MiB, and its disk is in memory too. Something is always left for the desktop. */
	static Limits of(RoomPlan plan, int nodes, int servers) {
		// Each server adds to the image, to every node's disk and to its processes.
		return new Limits((768 + 256 * servers) * (1 + nodes), 512 * (1 + nodes),
				Math.min(75 * Runtime.getRuntime().availableProcessors(), 100 * (1 + nodes)), plan.nodes().getFirst().diskMiB());
	}

	/** @param controllers those of cgroups that {@code up.sh} was able to use */
	List<String> sentences(List<String> controllers) {
		List<String> held = new ArrayList<>();
		List<String> open = new ArrayList<>();
		if (controllers.contains("memory")) {
			held.add(memoryMiB + " MiB of memory");
		} else {
			open.add("memory");
		}
		if (controllers.contains("cpu")) {
			held.add(cpuPercent + "% CPU");
		} else {
			open.add("CPU time");
		}
		held.add(tasks + " processes");
		String limited = "Limits for the whole cluster: " + String.join(", ", held) + ". Each node has a disk of " + diskMiB + " MiB, kept in memory.";
		return open.isEmpty() ? List.of(limited)
				: List.of(limited, "No limit on " + String.join(" and ", open) + ", because no cgroup controller is delegated to you. Practice only designs that you trust.");
	}
}
