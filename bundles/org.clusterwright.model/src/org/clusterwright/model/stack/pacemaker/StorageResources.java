package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Volumes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibDraft.Need;
import org.clusterwright.model.stack.pacemaker.ResourceType.Timing;
import org.eclipse.emf.ecore.EObject;

/** The resources that follow from the design's storage, from DRBD up to GFS2, and which of them a device or a path needs. */
final class StorageResources {
	static final String GFS2_OPTIONS = "noatime";
	private static final Timing DLM = new Timing("90s", "100s", "30s", "20s");
	static final Timing LVM = new Timing("90s", "90s", "30s", "90s");
	private static final Timing MOUNT = new Timing("60s", "60s", "20s", "40s");
	private static final Timing MARKER = new Timing("20s", "20s", "60s", "20s");
	/** A node whose locking has failed blocks the others until it is fenced. */
	private static final Map<String, String> FENCE = Map.of("on-fail", "fence");

	private record Mount(String directory, Need need, Origin origin) {
	}

	private final CibDraft cib;
	private final EffectiveCluster cluster;
	private final Map<String, String> onFailure;
	private final Map<String, Need> replicas = new HashMap<>();
	private final Map<LogicalVolume, Need> volumes = new HashMap<>();
	private final Map<String, Mount> mounts = new LinkedHashMap<>();
	private final List<EffectiveResource> started;
	private Optional<Need> locking = Optional.empty();
	private StorageServices services;

	StorageResources(CibDraft cib, boolean fenced) {
		this.cib = cib;
		cluster = cib.cluster;
		onFailure = fenced ? FENCE : Map.of();
		started = cluster.services().all().stream().flatMap(s -> s.inStartOrder().stream()).map(cluster.services()::definition).toList();
	}

	void write(StorageServices own) {
		services = own;
		cluster.replication().resources().forEach(r -> services.promoter(r.name().value())
				.ifPresentOrElse(clone -> replicas.put(r.name().value(), clone), () -> drbd(r)));
		if (Locking.isImplied(cluster)) {
			locking = Optional.of(services.lockManager().orElseGet(this::locking));
		}
		cluster.volumes().groups().stream().filter(g -> g.clustered().value()).forEach(this::sharedGroup);
		cluster.volumes().all().stream().filter(StorageResources::isClusterMounted).forEach(v -> mountAlone(Volumes.fileSystemName(v), v.device().value(), v.design(), v.nodes()));
		for (EffectiveResource resource : started("clusterfs").toList()) {
			device(resource).ifPresent(device -> mountAlone(resource.name().value(), device, resource.design(), nodesThatMount(resource)));
		}
		mounts.values().forEach(m -> cib.require(m.need().id(),
				mountsAbove(m.directory()).filter(n -> !n.equals(m.need()) && !cib.isFree(m.need().id())).toList(), m.origin()));
	}

	Optional<Need> lockingClone() {
		return locking;
	}

	Optional<Need> replica(String name) {
		return Optional.ofNullable(replicas.get(name));
	}

	/**
	 * What a guest that migrates live waits for instead of a promotion. Ordered directly after one, it would be shut down rather than migrated whenever its node
	 * is demoted, as on standby. With a third node that happens anyway, since the next promotion is part of the same transition.
	 */
	Need forMigration(Need need) {
		return cluster.replication().resources().stream().filter(r -> replica(r.name().value()).equals(Optional.of(need)) && r.hosts().size() == 2).findFirst()
				.map(resource -> {
					Origin origin = Origin.derived(resource.design(), "it runs where DRBD is primary, so that standby migrates the guest instead of restarting it");
					Effective<String> id = cib.id("primary-" + resource.name().value(), origin);
					ConfigElement clone = cib.cloneOn(cluster.volumes().nodesOf(resource.design()), id.value(), origin, new NameValues(origin));
					primitive(clone, id, "ocf:pacemaker:Dummy", new NameValues(origin), Operation.usual(resource.design(), MARKER, List.of(), Map.of()));
					cib.require(clone.id(), List.of(need), origin);
					return new Need(clone.id(), false);
				}).orElse(need);
	}

	/** The clone that has taken the place of a clusterfs resource. */
	Optional<Need> mountOf(EffectiveResource clusterfs) {
		return device(clusterfs).map(mounts::get).map(Mount::need);
	}

	/** The cluster file systems that a path lies in. */
	Stream<Need> mountsAbove(String path) {
		return mounts.values().stream().filter(m -> !m.directory().isEmpty() && (path + "/").startsWith(m.directory() + "/")).map(Mount::need);
	}

	/** What brings up a block device, unless a service activates it itself. */
	Optional<Need> provider(String device) {
		return cluster.replication().at(device).flatMap(r -> replica(r.name().value())).or(() -> cluster.volumes().at(device).flatMap(this::provider));
	}

	/** What a volume group needs before it can be activated. */
	List<Need> below(EffectiveVolumeGroup group) {
		return Stream.concat(group.physicalVolumes().stream().flatMap(p -> cluster.replication().at(p.device().value()).stream()).flatMap(r -> replica(r.name().value()).stream()),
				locking.filter(l -> group.clustered().value()).stream()).distinct().toList();
	}

	/** The lvm resource with which a service activates a volume. */
	Optional<EffectiveResource> activator(EffectiveVolume volume) {
		return started("lvm").filter(r -> Primitives.text(r, "vg-name").filter(volume.group().value()::equals).isPresent()
				&& Primitives.text(r, "lv-name").map(volume.name().value()::equals).orElse(true)).findFirst();
	}

	private Optional<Need> provider(EffectiveVolume volume) {
		if (!volumes.containsKey(volume.design()) && activator(volume).isEmpty()) {
			cluster.volumes().groupOf(volume).filter(g -> !g.clustered().value() && (!below(g).isEmpty() || !g.local() && g.nodes().size() > 1)).ifPresent(this::movingGroup);
		}
		return Optional.ofNullable(volumes.get(volume.design()));
	}

	private Stream<EffectiveResource> started(String type) {
		return started.stream().filter(r -> r.type().equals(type));
	}

	private Optional<String> device(EffectiveResource resource) {
		return Primitives.text(resource, "device").map(d -> cluster.volumes().at(d).map(v -> v.device().value()).orElse(d));
	}

	private List<EffectiveNode> nodesThatMount(EffectiveResource resource) {
		return cluster.services().all().stream().filter(s -> s.all().stream().anyMatch(r -> r.text().equals(resource.text()))).flatMap(s -> s.nodes().stream()).distinct().toList();
	}

	private static boolean isClusterMounted(EffectiveVolume volume) {
		return volume.gfs2().isPresent() && volume.mount().isPresent();
	}

	private void drbd(ReplicatedResource resource) {
		EObject at = resource.design();
		Origin origin = Origin.derived(at, "a DRBD resource is a promotable clone");
		List<EffectiveNode> nodes = cluster.volumes().nodesOf(resource.design());
		Effective<String> id = KeptIds.id(cib, resource.design()).orElseGet(() -> cib.id("drbd-" + resource.name().value(), origin));
		ConfigElement clone = cib.cloneOn(nodes, KeptIds.cloneId(cib, resource.design(), id.value(), origin), origin, new NameValues(origin).put("promotable", "true")
				.put("promoted-max", Effective.derived(cluster.replication().isDualPrimary(resource) ? "2" : "1", at, "whether the DRBD resource is dual-primary", origin))
				.put("promoted-node-max", "1")
				.put("clone-max", Effective.derived(String.valueOf(nodes.size()), at, "the nodes of the DRBD resource", origin)).put("clone-node-max", "1").put("notify", "true"));
		ConfigElement primitive = cib.primitive(clone, id, new Effective<>("ocf:linbit:drbd", origin), new NameValues(origin).put("drbd_resource", resource.name()));
		List<Parameter> written = started("drbd").filter(r -> Primitives.text(r, "resource").filter(resource.name().value()::equals).isPresent())
				.flatMap(r -> everyUse(r).stream()).toList();
		Effective<String> interval = Operation.time(at, written, "monitor-interval", "10s");
		Effective<String> timeout = Operation.time(at, written, "monitor-timeout", "20s");
		cib.operations(primitive, List.of(Operation.once("start", Operation.time(at, written, "start-timeout", "240s")), Operation.once("promote", Operation.advised(at, "90s")),
				Operation.once("demote", Operation.advised(at, "90s")), Operation.once("stop", Operation.time(at, written, "stop-timeout", "100s")),
				Operation.once("notify", Operation.advised(at, "90s")),
				new Operation("monitor", interval, timeout, Map.of("role", "Promoted")),
				// Pacemaker tells the two monitors apart by their intervals.
				new Operation("monitor", Operation.advised(at, interval.value().equals("20s") ? "21s" : "20s"), timeout, Map.of("role", "Unpromoted"))));
		replicas.put(resource.name().value(), new Need(clone.id(), true));
	}

	/** The parameters of a resource where it is started, then those of its definition. */
	private List<Parameter> everyUse(EffectiveResource defined) {
		return Stream.concat(cluster.services().all().stream().flatMap(s -> s.inStartOrder().stream()).filter(r -> r.text().equals(defined.text())), Stream.of(defined))
				.flatMap(r -> r.parameters().stream()).toList();
	}

	private Need locking() {
		Origin origin = Origin.derived(cluster.design(), "shared volume groups and GFS2 need the lock manager");
		String id = cib.id("locking");
		ConfigElement clone = cib.cloneOf(id, origin, new NameValues(origin));
		ConfigElement group = clone.add("group", origin).set("id", id);
		NameValues dlm = onFailure.isEmpty() && cluster.nodes().size() < 2 ? new NameValues(origin).put("allow_stonith_disabled", "true") : new NameValues(origin);
		primitive(group, cib.id("dlm", origin), "ocf:pacemaker:controld", dlm, Operation.usual(cluster.design(), DLM, List.of(), onFailure));
		if (Locking.locksVolumes(cluster)) {
			primitive(group, cib.id("lvmlockd", origin), "ocf:heartbeat:lvmlockd", new NameValues(origin), Operation.usual(cluster.design(), LVM, List.of(), onFailure));
		}
		return new Need(clone.id(), false);
	}

	/** Active on all its nodes, except for the volumes that services activate exclusively. */
	private void sharedGroup(EffectiveVolumeGroup group) {
		List<EffectiveVolume> shared = group.volumes().stream().filter(v -> activator(v).isEmpty()).toList();
		Optional<Need> service = services.activator(group.name().value());
		if (service.isPresent()) {
			shared.forEach(v -> volumes.put(v.design(), service.get()));
		} else if (started("lvm").anyMatch(r -> Primitives.text(r, "vg-name").filter(group.name().value()::equals).isPresent())) {
			shared.forEach(v -> sharedClone(group, group.name().value() + "-" + v.name().value(), Optional.of(v)));
		} else if (!shared.isEmpty()) {
			sharedClone(group, group.name().value(), Optional.of(shared.getFirst()).filter(v -> shared.size() == 1 && isClusterMounted(v)
					&& services.mounter(v.device().value()).isEmpty()));
		}
	}

	private void sharedClone(EffectiveVolumeGroup group, String name, Optional<EffectiveVolume> only) {
		Origin origin = Origin.derived(group.design(), "a shared volume group is active on all its nodes");
		Optional<EffectiveVolume> mounted = only.filter(StorageResources::isClusterMounted);
		Optional<String> fileSystem = mounted.map(v -> cib.id(Volumes.fileSystemName(v)));
		Effective<String> id = cib.id(cib.isFree(name) ? name : name + "-lvm", origin);
		String outer = fileSystem.orElse(id.value());
		ConfigElement clone = cib.cloneOn(group.nodes(), outer, origin, new NameValues(origin));
		ConfigElement parent = mounted.isPresent() ? clone.add("group", origin).set("id", outer) : clone;
		NameValues parameters = new NameValues(origin).put("vgname", group.name());
		only.ifPresent(v -> parameters.put("lvname", v.name()));
		activate(parent, id, parameters.put("activation_mode", "shared").put("vg_access_mode", "lvmlockd"));
		Need need = new Need(clone.id(), false);
		only.map(List::of).orElse(group.volumes()).forEach(v -> volumes.put(v.design(), need));
		mounted.ifPresent(v -> mount(parent, cib.id(Volumes.fileSystemName(v) + "-fs", mountOrigin(v.design())), v.device().value(), need));
		cib.require(clone.id(), below(group), origin);
	}

	private void movingGroup(EffectiveVolumeGroup group) {
		Origin origin = Origin.derived(group.design(), "the volume group is active on one node at a time");
		Effective<String> id = cib.id(group.name().value(), origin);
		activate(cib.resources, id, new NameValues(origin).put("vgname", group.name()).put("vg_access_mode", "system_id"));
		cib.require(id.value(), below(group), origin);
		cib.confine(id.value(), group.nodes(), origin);
		group.volumes().forEach(v -> volumes.put(v.design(), new Need(id.value(), false)));
		group.volumes().stream().flatMap(v -> activator(v).stream()).findFirst().ifPresent(r -> cib.report(Code.CIB_IMPOSSIBLE, r.name().origin(),
				"Volume group '" + group.name().value() + "' belongs to one node at a time, and its other volumes are in use too; remove lv-name"));
	}

	private void activate(ConfigElement parent, Effective<String> id, NameValues parameters) {
		primitive(parent, id, "ocf:heartbeat:LVM-activate", parameters, Operation.usual(id.origin().element(), LVM, List.of(), Map.of()));
	}

	private static Origin mountOrigin(EObject at) {
		return Origin.derived(at, "GFS2 is mounted on all its nodes");
	}

	private void mountAlone(String name, String device, EObject at, List<EffectiveNode> nodes) {
		services.mounter(device).ifPresent(m -> mounts.putIfAbsent(device, new Mount(m.directory(), m.need(), mountOrigin(at))));
		if (!mounts.containsKey(device)) {
			Origin origin = mountOrigin(at);
			Effective<String> id = cib.id(name + "-fs", origin);
			ConfigElement clone = cib.cloneOn(nodes, id.value(), origin, new NameValues(origin));
			mount(clone, id, device, new Need(clone.id(), false));
			cib.require(clone.id(), Stream.concat(provider(device).stream(), locking.stream()).toList(), origin);
			cluster.volumes().at(device).flatMap(this::activator).ifPresent(r -> cib.report(Code.CIB_IMPOSSIBLE, r.name().origin(),
					"This activates " + device + " on one node, but its GFS2 file system is mounted on all; remove it, or name another volume with lv-name"));
		}
	}

	private void mount(ConfigElement parent, Effective<String> id, String device, Need clone) {
		Optional<EffectiveVolume> volume = cluster.volumes().at(device);
		Optional<EffectiveMount> mount = volume.flatMap(EffectiveVolume::mount);
		NameValues parameters = new NameValues(id.origin()).put("device", device).put("directory", "").put("fstype", "gfs2").put("options", GFS2_OPTIONS);
		volume.ifPresent(v -> parameters.put("device", v.device()));
		mount.ifPresent(m -> parameters.put("directory", m.point()));
		mount.map(EffectiveMount::options).filter(Effective::isSet).ifPresent(o -> parameters.put("options", o));
		Optional<EffectiveResource> defined = started("clusterfs").filter(r -> device(r).filter(device::equals).isPresent()).findFirst();
		defined.ifPresent(r -> parameters.putAll(Primitives.written(cluster, r)));
		primitive(parent, id, "ocf:heartbeat:Filesystem", parameters, Operation.usual(id.origin().element(), MOUNT, defined.map(this::everyUse).orElse(List.of()), onFailure));
		mounts.put(device, new Mount(parameters.pairs().get("directory").value().replaceFirst("/+$", ""), clone, id.origin()));
	}

	private void primitive(ConfigElement parent, Effective<String> id, String agent, NameValues parameters, List<Operation> operations) {
		cib.operations(cib.primitive(parent, id, new Effective<>(agent, id.origin()), parameters), operations);
	}
}
