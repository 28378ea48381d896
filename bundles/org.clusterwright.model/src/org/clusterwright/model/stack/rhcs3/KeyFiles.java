package org.clusterwright.model.stack.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.linux.FenceVirtKey;

/** Files with a random key that must be the same on every node, and that no package brings. */
final class KeyFiles {
	private final List<KeyFile> files = new ArrayList<>();

	KeyFiles(EffectiveCluster cluster) {
		Optional<Section> totem = cluster.daemons().section("totem");
		boolean signed = totem.flatMap(s -> Settings.flag(s, "secauth")).map(Effective::value).orElse(true);
		if (signed) {
			// corosync 1 reads exactly 128 bytes (totemconfig.c) and does not start without them.
			Stream.of(totem, cluster.daemons().section("cman")).flatMap(Optional::stream).flatMap(s -> Settings.text(s, "keyfile").stream()).findFirst()
					.ifPresent(p -> files.add(new KeyFile(p, 128, "corosync signs and encrypts with it", false)));
		}
		FenceVirtKey.of(cluster, files).ifPresent(files::add);
	}

	List<KeyFile> all() {
		return List.copyOf(files);
	}
}
