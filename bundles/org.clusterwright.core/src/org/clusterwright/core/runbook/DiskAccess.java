package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;

/**
 * How a person gets a service's device on one node before the cluster manages it, and gives it back.
 *
 * @param isOnGroup whether the device is a logical volume
 */
record DiskAccess(EffectiveNode node, List<String> take, List<String> giveBack, boolean isOnGroup) {
	static DiskAccess of(RunbookCluster site, EffectiveService service, String device) {
		EffectiveCluster cluster = site.cluster();
		Optional<String> drbd = cluster.replication().at(device)
				.filter(resource -> !cluster.replication().isDualPrimary(resource))
				.map(resource -> quote(resource.name().value()));
		Optional<EffectiveVolume> volume = cluster.volumes().at(device);
		Optional<EffectiveVolumeGroup> group = volume.flatMap(cluster.volumes()::groupOf);
		List<String> take = new ArrayList<>();
		List<String> giveBack = new ArrayList<>();
		drbd.ifPresent(name -> take.add("drbdadm primary " + name));
		group.ifPresent(one -> take.addAll(new SoleUse(cluster, one).take()));
		if (group.filter(one -> isExclusive(cluster, service, one)).isPresent()) {
			String path = quote(volume.orElseThrow().device().value());
			take.addAll(List.of("lvchange -an " + path, "lvchange -aey " + path));
			giveBack.add("lvchange -an " + path);
		}
		drbd.ifPresent(name -> giveBack.add("drbdadm secondary " + name));
		group.ifPresent(one -> giveBack.addAll(new SoleUse(cluster, one).giveBack()));
		// A group with a system ID belongs to the node that created it until the service takes it over.
		EffectiveNode node = group
				.filter(one -> cluster.lvmConfiguration().failsOver(one) && !cluster.lvmConfiguration().isTagged(one))
				.map(one -> one.nodes().getFirst()).or(() -> Placement.nodes(site, service).stream().findFirst())
				.orElse(site.first());
		return new DiskAccess(node, take, giveBack, group.isPresent());
	}

	/** A clustered group that the service activates on one node. It was created active on all of them. */
	private static boolean isExclusive(EffectiveCluster cluster, EffectiveService service, EffectiveVolumeGroup group) {
		return cluster.lvmConfiguration().activatesEverywhere(group) && service.all().stream()
				.filter(resource -> resource.type().equals("lvm"))
				.flatMap(resource -> cluster.services().definition(resource).parameter("vg-name").stream())
				.anyMatch(name -> name.value().value().equals(group.name().value()));
	}
}
