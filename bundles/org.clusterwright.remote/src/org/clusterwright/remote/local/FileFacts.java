package org.clusterwright.remote.local;

import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/**
 * What is known of a file without reading it. A link is neither a file nor a directory.
 *
 * @param mode nine bits; 0644 or 0755 where the system has no modes
 * @param identity equal for all names of one file, also after a rename
 */
public record FileFacts(boolean isFile, boolean isDirectory, int mode, Object identity, long size, FileTime time) {
	/** The lowest nine bits of a mode. */
	public static Set<PosixFilePermission> permissions(int mode) {
		Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
		for (PosixFilePermission permission : PosixFilePermission.values()) {
			if ((mode & 0400 >> permission.ordinal()) != 0) {
				permissions.add(permission);
			}
		}
		return permissions;
	}

	static FileFacts of(PosixFileAttributes attributes) {
		int mode = 0;
		for (PosixFilePermission permission : attributes.permissions()) {
			mode |= 0400 >> permission.ordinal();
		}
		return new FileFacts(attributes.isRegularFile(), attributes.isDirectory(), mode, attributes.fileKey(),
				attributes.size(), attributes.lastModifiedTime());
	}
}
