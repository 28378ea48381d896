package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.stack.linux.GuestSettings;
import org.clusterwright.model.stack.linux.StorageSettings;
import org.clusterwright.model.stack.linux.VolumeSettings;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** DRBD, LVM and guests. */
final class StorageTheme {
	static final List<String> SECTIONS = List.of("lvm", "drbd.startup", "drbd.split-brain", "drbd.handlers", "drbd.disk", "drbd.net", "drbd.syncer", "drbd.global");

	private StorageTheme() {
	}

	static Stream<Map<String, List<SettingSpec>>> settings(Distribution distribution) {
		return Stream.of(StorageSettings.BLOCKS, VolumeSettings.BLOCKS, GuestSettings.BLOCKS, new Rhcs3().catalog().blocks().stream().filter(b -> b.startsWith("drbd"))
				.collect(Collectors.toMap(b -> b, b -> List.copyOf(new Rhcs3().catalog().named(b)))));
	}

	static DrbdDialect drbd(Distribution distribution) {
		return new Rhcs3().drbd();
	}

	static LvmConfiguration lvm(EffectiveCluster cluster, Distribution distribution) {
		return new Rhcs3().lvmConfiguration(cluster);
	}
}
