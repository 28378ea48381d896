package org.clusterwright.model.stack.rhcs3;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.MountOptions;
import org.clusterwright.model.catalog.RetiredWords;
import org.clusterwright.model.stack.linux.DrbdSettings;
import org.clusterwright.model.stack.linux.GuestSettings;
import org.clusterwright.model.stack.linux.NetworkSettings;
import org.clusterwright.model.stack.linux.StorageSettings;
import org.clusterwright.model.stack.linux.VolumeSettings;
import org.clusterwright.model.text.DataLines;

/** The catalogue of EL6, gathered from its themes when it is first asked for. */
final class Parameters {
	/** Those of the cluster in the order in which people ask for them. */
	private static final List<String> SECTIONS = List.of("cman", "totem", "fencing", "quorumd", "rgmanager", "logging", "dlm", "gfs", "groupd", "cluster-conf", "boot-services", "firewall", "lvm", "network.bridge",
			"drbd.startup", "drbd.split-brain", "drbd.handlers", "drbd.disk", "drbd.net", "drbd.syncer", "drbd.global");

	static final Catalog CATALOG = new Catalog(
			Stream.of(ClusterSettings.BLOCKS, NetworkSettings.BLOCKS, StorageSettings.BLOCKS, DrbdSettings.BLOCKS, VolumeSettings.BLOCKS, GuestSettings.BLOCKS, ServiceSettings.BLOCKS),
			SECTIONS, new FenceAgents(Set.of("el6"), new FenceWords("ipaddr", "login", "passwd", "port", Map.of()), List.of()), new RgmanagerAgents(), new MountOptions(DataLines.of(VolumeSettings.class, "mount-options.txt")),
			new RetiredWords(List.of()));

	private Parameters() {
	}
}
