package org.clusterwright.core.runbook;

import java.util.List;
import java.util.stream.Stream;

/**
 * The shell commands that mount a service's new file system and put the server's first data on it.
 *
 * @param checkMounted fails unless it is mounted
 * @param fill         empty if the server starts on an empty directory
 */
public record DiskCommands(String makeMountPoint, String mount, String checkMounted, List<String> fill) {
	public DiskCommands {
		fill = List.copyOf(fill);
	}

	List<String> checkAndFill() {
		return Stream.concat(Stream.of(checkMounted), fill.stream()).toList();
	}

	List<String> all() {
		return Stream.concat(Stream.of(makeMountPoint, mount), checkAndFill().stream()).toList();
	}
}
