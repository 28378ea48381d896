package org.clusterwright.core.output.plan;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;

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
			paths(ManagedPart.FIREWALL, "/etc/(nftables\\.conf|firewalld/.*|sysconfig/ip6?tables"
					+ "|systemd/system/nftables\\.service\\.d/own-rules\\.conf)"),
			paths(ManagedPart.PACKAGES, "/etc/(apt|needrestart)/.*|/etc/(yum\\.repos\\.d|pki/rpm-gpg)/clusterwright-.*|"
					+ STEPS + "0[12]-.*"),
			paths(ManagedPart.CLOCK, "/etc/(chrony|ntp).*|" + STEPS + "14-.*"),
			paths(ManagedPart.BOOT, STEPS + "10-.*"));

	private ManagedFiles() {
	}

	private static Map.Entry<ManagedPart, Pattern> paths(ManagedPart part, String pattern) {
		return Map.entry(part, Pattern.compile(pattern));
	}

	/** @param path on a node */
	public static ManagedPart partOf(String path) {
		if (IscsiFiles.isOwn(path) || ReservationFiles.isOwn(path)) {
			return ManagedPart.STORAGE;
		}
		return PATHS.stream().filter(part -> part.getValue().matcher(path).matches()).map(Map.Entry::getKey)
				.findFirst().orElse(ManagedPart.SYSTEM);
	}

	public static ManagedPart partOf(NativeFile file) {
		// As raw text, the initiator's name is a file like any other.
		if (file.pathOnNode().equals(IscsiFiles.INITIATOR)
				&& !(file.content().originAt(0).map(Origin::element).orElse(null) instanceof Raw)) {
			return ManagedPart.STORAGE;
		}
		// sbd runs as a part of corosync's unit. As raw text, its file is one like any other.
		return file instanceof NativeFile.Patch && file.pathOnNode().endsWith("/sbd") ? ManagedPart.COROSYNC
				: partOf(file.pathOnNode());
	}

	/** The paths of the files and steps that the design does not manage. */
	public static Map<ManagedPart, List<String>> describedIn(List<NodeTree> trees, EffectiveCluster cluster) {
		return cluster.unmanaged().isEmpty() ? Map.of() : trees.stream().flatMap(tree -> tree.files().stream())
				.filter(file -> !cluster.manages(partOf(file))).map(NativeFile::pathOnNode).distinct().sorted()
				.collect(Collectors.groupingBy(ManagedFiles::partOf, TreeMap::new, Collectors.toList()));
	}

	/** Those of a node's files and steps that the design manages. */
	public static List<NativeFile> in(NodeTree tree, EffectiveCluster cluster) {
		List<ManagedPart> unmanaged = cluster.unmanaged();
		return unmanaged.isEmpty() ? tree.files()
				: tree.files().stream().filter(file -> !unmanaged.contains(partOf(file))).toList();
	}
}
