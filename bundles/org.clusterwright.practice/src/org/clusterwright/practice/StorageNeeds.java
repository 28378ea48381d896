package org.clusterwright.practice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;

/** What {@code stand-in.sh} checks before it starts something with a disk: that the design gives the node that disk, and that the DRBD resources below it are primary there. */
final class StorageNeeds {
	private static final String MISSING = "-";

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final StringBuilder lines = new StringBuilder();

	private StorageNeeds(EffectiveCluster cluster, EffectiveNode node) {
		this.cluster = cluster;
		this.node = node;
	}

	static String text(EffectiveCluster cluster, EffectiveNode node) {
		StorageNeeds needs = new StorageNeeds(cluster, node);
		cluster.replication().resources().forEach(needs::add);
		cluster.volumes().groups().forEach(needs::add);
		cluster.guests().described().forEach(needs::add);
		cluster.services().all().forEach(needs::add);
		return needs.lines.toString();
	}

	private void add(ReplicatedResource resource) {
		String name = resource.name().value();
		add("drbd:" + name, resource.isOn(node), List.of());
		resource.volumes().stream().flatMap(v -> Stream.of(v.device().value(), "/dev/drbd/by-res/" + name + "/" + v.number()))
				.forEach(device -> add("device:" + device, resource.isOn(node), List.of(name)));
	}

	private void add(EffectiveVolumeGroup group) {
		boolean present = group.nodes().contains(node);
		add("group:" + group.name().value(), present, below(group).toList());
		group.volumes().forEach(volume -> add("device:" + volume.device().value(), present, below(group).toList()));
	}

	private void add(EffectiveGuest guest) {
		Stream<String> direct = guest.replicas().stream().map(r -> r.name().value());
		Stream<String> throughVolumes = cluster.guests().volumesOf(guest).stream().flatMap(v -> cluster.volumes().groupOf(v).stream()).flatMap(StorageNeeds::below);
		add("guest:" + guest.name().value() + ".xml", guest.nodes().contains(node), Stream.concat(direct, throughVolumes).distinct().toList());
	}

	/** What lies on a node's own disk exists only where the service normally runs, even if another node has a disk of that name. */
	private void add(EffectiveService service) {
		Optional<EffectiveGuest> guest = cluster.guests().runBy(service);
		List<EffectiveNode> nodes = service.nodes();
		if (nodes.size() < 2 || service.preferred().or(() -> guest.flatMap(EffectiveGuest::preferred).map(Effective::value)).orElse(nodes.getFirst()) == node) {
			return;
		}
		guest.filter(g -> g.disks().stream().anyMatch(d -> isLocal(d.device().value()))).ifPresent(g -> add("guest:" + g.name().value() + ".xml", false, List.of()));
		service.inStartOrder().stream().flatMap(r -> cluster.services().definition(r).parameter("device").stream()).map(p -> p.value().value()).filter(this::isLocal)
				.forEach(device -> add("device:" + device, false, List.of()));
	}

	private boolean isLocal(String device) {
		return cluster.partitions().isUnshared(device) || cluster.volumes().at(device).flatMap(cluster.volumes()::groupOf).filter(g -> g.local() && below(g).findAny().isEmpty()).isPresent();
	}

	private void add(String what, boolean present, List<String> resources) {
		(present ? resources : List.of(MISSING)).forEach(need -> lines.append(what).append(' ').append(need).append('\n'));
	}

	private static Stream<String> below(EffectiveVolumeGroup group) {
		return group.physicalVolumes().stream().map(p -> p.resource().map(r -> r.getName())).flatMap(Optional::stream);
	}
}
