package org.clusterwright.core.runbook;

import java.util.List;

/**
 * A file system that a service mounts, and what the runbook does with it once it has been created.
 *
 * @param commands    shell commands that mount it and put the server's first data on it
 * @param hasDatabase whether they create the service's database
 */
public record ServiceDisk(String device, String mountPoint, String type, List<String> commands, boolean hasDatabase) {
	public ServiceDisk {
		commands = List.copyOf(commands);
	}
}
