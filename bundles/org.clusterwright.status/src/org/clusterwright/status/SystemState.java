package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What is known of a node apart from the cluster.
 *
 * @param minutes  since it was started
 * @param load     processes that ran or waited during the last minute, as the kernel writes it
 * @param version  of the configuration on its disk
 * @param mounts   where GFS2 is mounted
 * @param programs those of the cluster that run
 * @param paths    to its shared disks
 */
public record SystemState(OptionalLong minutes, String load, OptionalLong version, List<String> mounts, Set<String> programs, StoragePaths paths) {
	private static final String VERSION = "config_version=\"";

	public SystemState {
		mounts = List.copyOf(mounts);
		programs = Set.copyOf(programs);
	}

	static SystemState of(String text) {
		OptionalLong minutes = OptionalLong.empty();
		String load = "";
		OptionalLong version = OptionalLong.empty();
		List<String> mounts = new ArrayList<>();
		Set<String> programs = new HashSet<>();
		for (String line : text.split("\n")) {
			String[] words = line.strip().split(" ");
			if (words[0].equals("up") && words.length == 2) {
				minutes = number(words[1]);
			} else if (words[0].equals("load") && words.length == 2) {
				load = words[1];
			} else if (words[0].startsWith(VERSION)) {
				version = number(words[0].substring(VERSION.length()).replace("\"", ""));
			} else if (words.length == 2 && words[1].equals("gfs2")) {
				mounts.add(words[0]);
			} else if (words.length == 1 && !words[0].isEmpty()) {
				programs.add(words[0]);
			}
		}
		return new SystemState(minutes, load, version, mounts, programs, StoragePaths.of(text));
	}

	private static OptionalLong number(String text) {
		return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
	}
}
