package org.clusterwright.status;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a node says of its ways to the shared disks.
 *
 * @param lostPortals those that it is set up to log in to, and has no working session with
 */
public record StoragePaths(List<Login> lostPortals, List<Disk> disks) {
	/** @param portal as iscsiadm takes it */
	public record Login(String target, String portal) {
	}

	/** A multipath disk. */
	public record Disk(String name, int working, int all) {
	}

	private static final Pattern DISK = Pattern.compile("(?m)^disk-paths (\\S+) ([0-9]{1,4}) ([0-9]{1,4})$");

	/** From what {@code san} in probe.sh prints, among other lines. */
	static StoragePaths of(String text) {
		List<Login> sessions = logins(text, "iscsi-session");
		return new StoragePaths(logins(text, "iscsi-portal").stream().filter(one -> !sessions.contains(one)).toList(),
				DISK.matcher(text).results().map(line -> new Disk(line.group(1), Integer.parseInt(line.group(2)),
						Integer.parseInt(line.group(3)))).toList());
	}

	private static List<Login> logins(String text, String kind) {
		return text.lines().map(line -> line.strip().split(" "))
				.filter(words -> words.length == 4 && words[0].equals(kind))
				.map(words -> new Login(words[1],
						(words[2].contains(":") ? "[" + words[2] + "]" : words[2]) + ":" + words[3])).toList();
	}
}
