package org.clusterwright.apply.step;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What it takes to put a file into effect. */
public enum FileKind {
	COROSYNC("/etc/corosync/corosync\\.conf"),
	CIB("/etc/pacemaker/cib\\.xml"),
	CLUSTER_CONF("/etc/cluster/cluster\\.conf"),
	DRBD("/etc/drbd\\.conf|/etc/drbd\\.d/.*"),
	LVM("/etc/lvm/.*"),
	FIREWALL("/etc/nftables\\.conf|/etc/firewalld/.*|/etc/sysconfig/ip6?tables"),
	NETWORK("/etc/(network/|netplan/|systemd/network/|NetworkManager/|sysconfig/network|udev/rules\\.d/.*net).*"
			+ "|/etc/hostname"),
	/** Read by the kernel, or by a daemon that cannot restart under a running cluster. */
	BOOT("/etc/(modprobe\\.d/|modules-load\\.d/|dlm/|multipath|nfs\\.conf|sysconfig/nfs|udev/"
			+ "|iscsi/(targets\\.d/|initiatorname)"
			+ "|(default|sysconfig)/(pacemaker|corosync|dlm)).*"),
	/** Read when the cluster starts on a node. */
	SBD("/etc/(default|sysconfig)/sbd"),
	UNIT("/etc/systemd/system/.*"),
	SYSCTL("/etc/sysctl\\.(conf|d/.*)"),
	CHRONY("/etc/chrony.*"),
	HOSTS("/etc/hosts"),
	/** Read by a service or guest when it starts. */
	OTHER(".*");

	private final Pattern paths;

	FileKind(String paths) {
		this.paths = Pattern.compile(paths);
	}

	/** Whether a change of such a file takes effect only when the node boots. */
	public boolean needsBoot() {
		return this == NETWORK || this == BOOT;
	}

	public static FileKind of(String path) {
		return Stream.of(values()).filter(kind -> kind.paths.matcher(path).matches()).findFirst().orElse(OTHER);
	}
}
