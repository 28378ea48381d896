package org.clusterwright.core.plan;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;

/** Which part of a cluster each generated file belongs to, and so whether it may reach the nodes. */
public final class ManagedFiles {
	private static final String STEPS = Pattern.quote(NativeFile.Step.DIRECTORY + "/");
	private static final List<Map.Entry<ManagedPart, Pattern>> PATHS = List.of(
			paths(ManagedPart.RESOURCES, "/etc/(pacemaker/cib\\.xml|cluster/cluster\\.conf)|" + STEPS + "60-.*"),
			paths(ManagedPart.COROSYNC, "/etc/corosync/.*|" + STEPS + "12-.*"),
			paths(ManagedPart.STORAGE, "/etc/(drbd|lvm/|dlm/|multipath|fstab|mdadm).*"
					+ "|.*/[^/]*(fence|obliterate)-peer[^/]*|" + STEPS + "(13|[2349]\\d)-.*"),
			paths(ManagedPart.NETWORK, "/etc/(network/|netplan/|systemd/network/|NetworkManager/|sysconfig/network"
					+ "|udev/rules\\.d/.*net|modprobe\\.d/bonding|hostname).*"),
			paths(ManagedPart.HOSTS, "/etc/hosts"),
			paths(ManagedPart.FIREWALL, "/etc/(nftables\\.conf|firewalld/.*|sysconfig/ip6?tables)"),
			paths(ManagedPart.PACKAGES, "/etc/(apt|needrestart)/.*|" + STEPS + "0[12]-.*"),
			paths(ManagedPart.CLOCK, "/etc/(chrony|ntp).*|" + STEPS + "14-.*"),
			paths(ManagedPart.BOOT, STEPS + "10-.*"));

	private ManagedFiles() {
	}

	private static Map.Entry<ManagedPart, Pattern> paths(ManagedPart part, String pattern) {
		return Map.entry(part, Pattern.compile(pattern));
	}

	/** @param path on a node */
	public static ManagedPart partOf(String path) {
		return PATHS.stream().filter(part -> part.getValue().matcher(path).matches()).map(Map.Entry::getKey)
				.findFirst().orElse(ManagedPart.SYSTEM);
	}

	public static ManagedPart partOf(NativeFile file) {
		return partOf((file instanceof NativeFile.Patch patch ? patch.target() : file.path()).text());
	}

	/** Those of a node's files and steps that the design manages. */
	public static List<NativeFile> in(NodeTree tree, EffectiveCluster cluster) {
		List<ManagedPart> unmanaged = cluster.unmanaged();
		return unmanaged.isEmpty() ? tree.files()
				: tree.files().stream().filter(file -> !unmanaged.contains(partOf(file))).toList();
	}
}
