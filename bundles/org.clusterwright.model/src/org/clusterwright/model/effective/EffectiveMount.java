package org.clusterwright.model.effective;

import java.util.List;

/** Where a file system is mounted, and by whom: exactly one owner. {@code options} are separated by commas, as in fstab(5). */
public record EffectiveMount(Effective<String> point, Effective<String> options, Effective<Owner> owner, List<EffectiveNode> nodes) {
	/** Who mounts a file system: a service of the cluster, or the operating system at boot, from /etc/fstab. */
	public enum Owner {
		SERVICE, BOOT
	}

	public EffectiveMount {
		nodes = List.copyOf(nodes);
	}

	/** Whether a path is the mount point or lies below it. */
	public boolean holds(String path) {
		return (path + "/").startsWith(point.value().replaceFirst("/*$", "/"));
	}
}
