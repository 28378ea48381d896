package org.clusterwright.model.stack.linux;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.KeyFile;

/** The key that fence_xvm shares with fence_virtd. */
public final class FenceVirtKey {
	private static final String FENCE_XVM_KEY = "/etc/cluster/fence_xvm.key";

	private FenceVirtKey() {
	}

	/** Absent where no device needs it, or it is one of {@code others}. */
	public static Optional<KeyFile> of(EffectiveCluster cluster, List<KeyFile> others) {
		return cluster.stack().agentNeeds(cluster).stream().filter(d -> d.type().equals("fence_xvm")).map(FenceVirtKey::fenceKey)
				.filter(k -> others.stream().noneMatch(f -> f.path().value().equals(k.value()))).findFirst()
				.map(k -> new KeyFile(k, 4096, "fence_xvm uses it to authenticate to fence_virtd", true));
	}

	private static Effective<String> fenceKey(AgentNeeds device) {
		return Optional.ofNullable(device.parameters().get("key_file"))
				.orElseGet(() -> Effective.byDefault(FENCE_XVM_KEY, device.origin().element(), "fence_xvm(8)"));
	}
}
