package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.stack.linux.FenceVirtKey;

/** Files with a random key that must be the same on every node. */
final class KeyFiles {
	private KeyFiles() {
	}

	static List<KeyFile> of(EffectiveCluster cluster) {
		List<KeyFile> files = new ArrayList<>();
		new Totem(cluster).keyFile().ifPresent(path -> files.add(new KeyFile(path, 256, "corosync signs and encrypts with it", false)));
		FenceVirtKey.of(cluster, files).ifPresent(files::add);
		return List.copyOf(files);
	}
}
