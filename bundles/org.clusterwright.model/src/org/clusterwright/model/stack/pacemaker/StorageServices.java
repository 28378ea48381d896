package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.stack.pacemaker.CibDraft.Need;

/**
 * Storage that per-node services or stated resources bring up with its own agents. It needs no derived clone,
 * and two would stop each other's resource.
 */
final class StorageServices {
	/** {@code directory} does not end in a slash. */
	record Mounter(String directory, Need need) {
	}

	private final EffectiveCluster cluster;
	private final Map<String, Need> promoters = new HashMap<>();
	private final Map<String, Need> activators = new HashMap<>();
	private final Map<String, Mounter> mounters = new HashMap<>();
	private Optional<Need> lockManager = Optional.empty();

	StorageServices(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	/** Takes note of a resource that the clone with this ID runs. */
	void add(EffectiveResource defined, String clone) {
		if (defined.type().equals("agent")) {
			add(Primitives.text(defined, "type").orElse(""), Primitives.written(cluster, defined).pairs(), clone);
		}
	}

	/** Takes note of all in a stated resource. */
	void add(ConfigElement top) {
		top.all().filter(element -> element.tag().equals("primitive"))
				.forEach(primitive -> add(CibView.agent(primitive), CibView.parameters(primitive), top.id()));
	}

	private void add(String agent, Map<String, Effective<String>> parameters, String clone) {
		Function<String, Optional<String>> value = name -> Optional.ofNullable(parameters.get(name))
				.map(Effective::value);
		Need need = new Need(clone, false);
		switch (agent) {
			case "ocf:pacemaker:controld" -> lockManager = Optional.of(need);
			case "ocf:linbit:drbd" -> value.apply("drbd_resource")
					.ifPresent(name -> promoters.put(name, new Need(clone, true)));
			case "ocf:heartbeat:LVM-activate", "ocf:heartbeat:LVM" -> value.apply("vgname")
					.or(() -> value.apply("volgrpname")).ifPresent(name -> activators.put(name, need));
			case "ocf:heartbeat:Filesystem" -> value.apply("device").ifPresent(device -> mounters.put(usualName(device),
					new Mounter(value.apply("directory").orElse("").replaceFirst("/+$", ""), need)));
			default -> {
				// It is not storage.
			}
		}
	}

	private String usualName(String device) {
		return cluster.volumes().at(device).map(volume -> volume.device().value()).orElse(device);
	}

	Optional<Need> lockManager() {
		return lockManager;
	}

	Optional<Need> promoter(String drbdResource) {
		return Optional.ofNullable(promoters.get(drbdResource));
	}

	Optional<Need> activator(String volumeGroup) {
		return Optional.ofNullable(activators.get(volumeGroup));
	}

	Optional<Mounter> mounter(String device) {
		return Optional.ofNullable(mounters.get(device));
	}
}
