package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;

/** A DRBD resource. {@code options} are its own; what it does not say is the common part's. {@code protocol} likewise. The metadata has {@code maxPeers} bitmaps. */
public record ReplicatedResource(DrbdResource design, Effective<String> name, Effective<String> label, List<ReplicaHost> hosts, List<ReplicaVolume> volumes,
		Optional<Effective<String>> protocol, DrbdOptions options, Effective<Long> maxPeers) {
	public ReplicatedResource {
		hosts = List.copyOf(hosts);
		volumes = List.copyOf(volumes);
	}

	/** The first volume, which is usually the only one. */
	public ReplicaVolume volume() {
		return volumes.get(0);
	}

	public boolean isOn(EffectiveNode node) {
		return hosts.stream().anyMatch(h -> h.node() == node);
	}

	/** The path of the file that defines it. */
	public String file() {
		return new DrbdFiles((Drbd) design.eContainer()).of(design);
	}

	/** Whether its file has volume sections. Otherwise its only volume is implicit. */
	public boolean numbersVolumes() {
		return volumes.getLast().design() != design;
	}

	/** The volume that a device path stands for. */
	public Optional<ReplicaVolume> volumeAt(String device) {
		return volumes.stream().filter(v -> deviceNames(v).contains(device)).findFirst();
	}

	/** udev makes only one of the two links. The other counts too, so that a design that has it keeps its constraints. */
	List<String> deviceNames(ReplicaVolume volume) {
		String link = "/dev/drbd/by-res/" + name.value();
		return List.of(volume.device().value(), "/dev/drbd" + volume.minor().value(), link, link + "/" + volume.number());
	}
}
