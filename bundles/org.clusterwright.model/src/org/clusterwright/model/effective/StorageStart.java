package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Raw;

/**
 * What must be up on a node before a service or guest can run there, and who starts it: DRBD, the locks of shared volume groups and the file system of the guests' definitions.
 * Where none of them starts at boot ({@link BootServices}), each node has a service that does it.
 */
public final class StorageStart {
	/**
	 * An init script ({@code script}), a GFS2 file system ({@code clusterfs}) a volume group or volume that is activated ({@code lvm}), or the Primary role of a DRBD resource
	 * ({@code drbd}), by its name.
	 */
	public record Part(String type, String name) {
		@Override
		public String toString() {
			return type.equals("clusterfs") ? "the file system " + name : name;
		}
	}

	public static final Part DRBD = new Part("script", "drbd");

	private final EffectiveCluster cluster;
	private final Map<Block, Set<Part>> started = new HashMap<>();
	private final Map<Block, Set<Part>> lacking = new HashMap<>();
	private final List<EffectiveVolume> mounted;
	private final String scripts;
	private final Part volumeLocks;
	private final Set<Part> shared = new HashSet<>();

	StorageStart(EffectiveCluster cluster) {
		this.cluster = cluster;
		scripts = cluster.stack().programs().scripts().get(0);
		volumeLocks = new Part("script", cluster.stack().programs().volumeLocks());
		shared.addAll(daemons());
		mounted = cluster.volumes().all().stream().filter(v -> v.gfs2().isPresent() && v.mount().isPresent()).toList();
		for (EffectiveService service : cluster.services().all()) {
			Set<Part> starts = parts(service);
			Set<Part> lacks = needs(service);
			lacks.removeAll(starts);
			// Nobody else can promote a resource or activate a group for a service, since it must be on the same node.
			lacks.removeIf(p -> p.type().equals("drbd") || p.type().equals("lvm"));
			started.put(service.design(), starts);
			lacking.put(service.design(), lacks);
			shared.addAll(lacks);
		}
	}

	/** The daemon that lets nodes share volume groups. */
	public Part volumeLocks() {
		return volumeLocks;
	}

	/** In the order in which they must start. */
	public List<Part> daemons() {
		return List.of(DRBD, volumeLocks);
	}

	/** What a service starts of the storage, also by a fragment that names the init script. */
	public Set<Part> startedBy(EffectiveService service) {
		return started.get(service.design());
	}

	/** What a service or guest needs and does not start itself, in the order in which it must start. */
	public Set<Part> neededBy(EffectiveService service) {
		return lacking.get(service.design());
	}

	/** What a service starts that is not for itself alone: each node needs its own, running all the time. */
	public Set<Part> startedForOthers(EffectiveService service) {
		Set<Part> parts = new LinkedHashSet<>(startedBy(service));
		parts.retainAll(shared);
		return parts;
	}

	/** What a node's init scripts start at boot. */
	public Set<Part> startedAtBoot(EffectiveNode node) {
		Set<Part> parts = new HashSet<>();
		cluster.bootServices().of(node).stream().filter(s -> s.on().value()).forEach(s -> parts.add(new Part("script", s.name())));
		cluster.volumes().all().stream().filter(v -> v.nodes().contains(node) && v.mount().filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT).isPresent())
				.forEach(v -> parts.add(part(v)));
		return parts;
	}

	/** The nodes that have all disks of a service or guest, as far as the design says where its disks are. */
	public List<EffectiveNode> reachedFrom(EffectiveService service) {
		List<EffectiveNode> nodes = new ArrayList<>(cluster.nodes());
		if (service.isVm()) {
			cluster.guests().runBy(service).ifPresent(g -> nodes.retainAll(g.nodes()));
		}
		for (EffectiveResource resource : service.inStartOrder()) {
			EffectiveResource defined = cluster.services().definition(resource);
			defined.parameter("device").map(d -> d.value().value()).ifPresent(device -> {
				cluster.volumes().at(device).ifPresent(v -> nodes.retainAll(v.nodes()));
				cluster.replication().at(device).ifPresent(r -> nodes.removeIf(n -> !r.isOn(n)));
			});
			group(defined).ifPresent(g -> nodes.retainAll(g.nodes()));
		}
		return List.copyOf(nodes);
	}

	/** The volume group that a resource of the agent lvm activates. */
	private Optional<EffectiveVolumeGroup> group(EffectiveResource defined) {
		return defined.parameter("vg-name").flatMap(n -> cluster.volumes().groups().stream().filter(g -> g.name().value().equals(n.value().value())).findFirst());
	}

	/** The DRBD resources that a service or guest has its data on. */
	public Set<ReplicatedResource> replicasOf(EffectiveService service) {
		Set<ReplicatedResource> replicas = new LinkedHashSet<>();
		if (service.isVm()) {
			cluster.guests().runBy(service).stream().flatMap(g -> cluster.guests().volumesOf(g).stream()).flatMap(v -> cluster.volumes().groupOf(v).stream())
					.flatMap(this::replicas).forEach(replicas::add);
			cluster.guests().runBy(service).ifPresent(g -> g.diskPaths().forEach(p -> cluster.replication().at(p.value()).ifPresent(replicas::add)));
		}
		for (EffectiveResource resource : service.inStartOrder()) {
			EffectiveResource defined = cluster.services().definition(resource);
			defined.parameter("device").map(d -> d.value().value()).ifPresent(device -> {
				cluster.replication().at(device).ifPresent(replicas::add);
				cluster.volumes().at(device).flatMap(cluster.volumes()::groupOf).stream().flatMap(this::replicas).forEach(replicas::add);
			});
			group(defined).stream().flatMap(this::replicas).forEach(replicas::add);
			if (defined.type().equals("drbd")) {
				defined.parameter("resource").ifPresent(n -> cluster.replication().resources().stream().filter(r -> r.name().value().equals(n.value().value())).forEach(replicas::add));
			}
		}
		return replicas;
	}

	/** What a resource of a service needs, in the order in which it must start. */
	public Set<Part> needs(EffectiveResource resource) {
		EffectiveResource defined = cluster.services().definition(resource);
		Set<Part> needs = new LinkedHashSet<>();
		switch (defined.type()) {
			case "fs", "clusterfs" -> defined.parameter("device").map(d -> d.value().value()).ifPresent(device -> {
				Optional<EffectiveVolumeGroup> group = cluster.volumes().at(device).flatMap(cluster.volumes()::groupOf);
				Optional<ReplicatedResource> replica = cluster.replication().at(device);
				group.ifPresent(g -> {
					add(needs, g);
					needs.add(new Part("lvm", g.name().value()));
					needs.add(new Part("lvm", device(device)));
				});
				replica.ifPresent(r -> needs.add(DRBD));
				if (defined.type().equals("fs")) {
					Stream.concat(group.stream().flatMap(this::replicas), replica.stream()).forEach(r -> promote(needs, r));
				}
			});
			case "lvm" -> group(defined).ifPresent(g -> {
				add(needs, g);
				replicas(g).forEach(r -> promote(needs, r));
			});
			case "drbd" -> needs.add(DRBD);
			case "script" -> {
				if (part(defined).filter(volumeLocks::equals).isPresent() && cluster.volumes().groups().stream().anyMatch(g -> g.clustered().value() && isReplicated(g))) {
					needs.add(DRBD);
				}
			}
			default -> {
				// lies on no device
			}
		}
		below(defined.parameters()).forEach(v -> needs.add(part(v)));
		return needs;
	}

	/** The GFS2 file systems that hold the scripts, directories and definitions that parameters name. */
	private Stream<EffectiveVolume> below(List<Parameter> parameters) {
		return mounted.stream().filter(v -> parameters.stream().anyMatch(p -> p.value().value().startsWith(v.mount().get().point().value() + "/")));
	}

	/** What a resource of a service starts of the storage. */
	public Optional<Part> part(EffectiveResource resource) {
		EffectiveResource defined = cluster.services().definition(resource);
		return switch (defined.type()) {
			case "script" -> defined.parameter("file").map(f -> f.value().value()).filter(f -> f.startsWith(scripts)).map(f -> new Part("script", f.substring(scripts.length())));
			case "drbd" -> defined.parameter("resource").map(r -> new Part("drbd", r.value().value()));
			case "lvm" -> defined.parameter("vg-name").map(g -> new Part("lvm", defined.parameter("lv-name").map(v -> device("/dev/" + g.value().value() + "/" + v.value().value())).orElse(g.value().value())));
			case "clusterfs" -> defined.parameter("device").flatMap(d -> cluster.volumes().at(d.value().value())).map(StorageStart::part);
			default -> Optional.empty();
		};
	}

	/** One name for a volume, whatever it is called. */
	private String device(String path) {
		return cluster.volumes().at(path).map(v -> v.device().value()).orElse(path);
	}

	private static Part part(EffectiveVolume volume) {
		return new Part("clusterfs", Volumes.fileSystemName(volume));
	}

	private Set<Part> needs(EffectiveService service) {
		Set<Part> needs = new LinkedHashSet<>();
		service.inStartOrder().forEach(r -> needs.addAll(needs(r)));
		if (service.isVm()) {
			List<EffectiveVolume> volumes = cluster.guests().runBy(service).map(cluster.guests()::volumesOf).orElse(List.of());
			volumes.forEach(v -> add(needs, v));
			cluster.guests().runBy(service).filter(g -> !g.replicas().isEmpty()).ifPresent(g -> needs.add(DRBD));
			Stream.concat(volumes.stream().filter(mounted::contains), below(service.parameters())).forEach(v -> {
				add(needs, v);
				needs.add(part(v));
			});
		}
		return needs;
	}

	private Set<Part> parts(EffectiveService service) {
		Set<Part> parts = new LinkedHashSet<>();
		service.inStartOrder().forEach(r -> part(r).ifPresent(parts::add));
		List<Raw> raws = Statements.all(service.design(), Raw.class);
		daemons().stream().filter(p -> raws.stream().anyMatch(r -> r.getText() != null && r.getText().contains(scripts + p.name()))).forEach(parts::add);
		return parts;
	}

	private void add(Set<Part> needs, EffectiveVolume volume) {
		cluster.volumes().groupOf(volume).ifPresent(g -> add(needs, g));
	}

	private void add(Set<Part> needs, EffectiveVolumeGroup group) {
		if (isReplicated(group)) {
			needs.add(DRBD);
		}
		if (group.clustered().value()) {
			needs.add(volumeLocks);
		}
	}

	/** With dual-primary every node is Primary once DRBD is up. */
	private void promote(Set<Part> needs, ReplicatedResource resource) {
		if (!cluster.replication().isDualPrimary(resource)) {
			needs.add(new Part("drbd", resource.name().value()));
		}
	}

	private Stream<ReplicatedResource> replicas(EffectiveVolumeGroup group) {
		return group.physicalVolumes().stream().flatMap(p -> p.resource().stream()).flatMap(r -> cluster.replication().resource(r).stream());
	}

	private static boolean isReplicated(EffectiveVolumeGroup group) {
		return group.physicalVolumes().stream().anyMatch(p -> p.resource().isPresent());
	}
}
