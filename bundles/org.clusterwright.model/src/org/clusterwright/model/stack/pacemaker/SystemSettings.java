package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.stack.linux.NetworkSettings;

/** Parameters of networks, the firewall and boot services. */
final class SystemSettings {
	static final List<String> SECTIONS = List.of("boot-services", "firewall", "network.bridge");

	private SystemSettings() {
	}

	static Stream<Map<String, List<SettingSpec>>> settings(Distribution distribution) {
		return Stream.of(NetworkSettings.BLOCKS, Map.of("boot-services", List.of(
				SettingSpec.of("corosync", ValueType.FLAG, "Join the cluster at boot", "pcs(8)").orElse("off"),
				SettingSpec.of("pacemaker", ValueType.FLAG, "Run resources after boot", "pcs(8)").orElse("off"))));
	}
}
