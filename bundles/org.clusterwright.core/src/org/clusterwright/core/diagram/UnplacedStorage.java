package org.clusterwright.core.diagram;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/**
 * Volume groups, file systems and guests that are in no node's stack, because the design does not say which disks hold
 * them. An imported cluster often has them only as resources.
 */
final class UnplacedStorage {
	private final Set<String> groups = new HashSet<>();
	private final Set<String> mounts = new HashSet<>();
	private final Map<String, Labeled> found = new LinkedHashMap<>();

	private UnplacedStorage(EffectiveCluster cluster) {
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			groups.add(group.name().value());
			group.volumes().forEach(volume -> volume.mount().ifPresent(mount -> mounts.add(mount.point().value())));
		}
		ServiceFileSystem.all(cluster).forEach(system -> mounts.add(system.mountPoint().value()));
		MountHomes.ofVolumes(cluster).values().forEach(resource -> MountHomes.point(resource).ifPresent(mounts::add));
		NetworkMount.all(cluster).forEach(mount -> mounts.add(mount.point().value()));
	}

	static List<Labeled> of(EffectiveCluster cluster, DiagramOptions options) {
		UnplacedStorage storage = new UnplacedStorage(cluster);
		Set<EffectiveGuest> placed = new HashSet<>();
		cluster.replication().resources().forEach(resource -> cluster.guests().on(resource).ifPresent(placed::add));
		storage.mounts.stream().map(new MountHomes(cluster)::guestsOn).forEach(placed::addAll);
		cluster.services().defined().forEach(storage::add);
		nativeResources(cluster).stream().filter(resource -> !(resource.element().origin().element() instanceof Block at
				&& cluster.services().instances(at).stream().anyMatch(EffectiveService::isVm))).forEach(storage::add);
		cluster.guests().all().stream().filter(guest -> !placed.contains(guest))
				.filter(guest -> guest.disks().stream().allMatch(disk -> disk.volume().isEmpty()))
				.forEach(guest -> storage.put(Kind.GUEST, guest.name().value(), guest.design(), "guest"));
		return storage.found.values().stream().filter(box -> box.kind() != Kind.GUEST || options.shows(Layer.GUESTS))
				.toList();
	}

	/** The primitives of the finished CIB, if the design names agents itself. Otherwise no CIB is built. */
	static List<CibResource> nativeResources(EffectiveCluster cluster) {
		if (Statements.all(cluster.design(), Configure.class).isEmpty() && cluster.withoutStated() == cluster
				&& cluster.services().defined().stream().noneMatch(resource -> resource.type().equals("agent"))) {
			return List.of();
		}
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(CibResource::isPrimitive).toList();
	}

	static boolean isConfigured(EObject element) {
		return element != null && (element instanceof Configure || isConfigured(element.eContainer()));
	}

	private void add(EffectiveResource resource) {
		Function<String, Optional<String>> value = key -> resource.parameter(key).map(p -> p.value().value());
		if (resource.type().equals("lvm")) {
			volume(value.apply("vg-name"), value.apply("lv-name"), resource.design(), resource.text());
		} else if (resource.type().equals("fs") || resource.type().equals("clusterfs")) {
			mount(value.apply("mountpoint"), value.apply("fstype"), value.apply("device"), resource.design(),
					resource.text());
		}
	}

	private void add(CibResource resource) {
		EObject element = resource.element().origin().element();
		String tip = "resource " + resource.id() + " (" + resource.agent() + ")";
		String type = resource.agent().replaceFirst(".*:", "");
		if (type.equals("LVM-activate") || type.equals("LVM")) {
			volume(resource.parameter("vgname").or(() -> resource.parameter("volgrpname")),
					resource.parameter("lvname"), element, tip);
		} else if (type.equals("Filesystem")) {
			mount(resource.parameter("directory"), resource.parameter("fstype"), resource.parameter("device"), element,
					tip);
		} else if (type.equals("VirtualDomain") && !(element instanceof VmService)
				&& !(element != null && element.eContainer() instanceof VmService)) {
			put(Kind.GUEST, resource.id(), element, tip);
		}
	}

	private void volume(Optional<String> group, Optional<String> volume, EObject element, String tip) {
		group.filter(name -> !groups.contains(name)).ifPresent(name -> put(
				volume.isPresent() ? Kind.VOLUME : Kind.VOLUME_GROUP,
				volume.map(own -> "/dev/" + name + "/" + own).orElse(name), element, tip));
	}

	private void mount(Optional<String> point, Optional<String> type, Optional<String> device, EObject element,
			String tip) {
		if (point.isPresent() && mounts.add(point.get())) {
			put(Kind.FILE_SYSTEM, type.map(name -> name + " ").orElse("") + point.get()
					+ device.map(path -> " on " + path).orElse(""), element, tip);
		}
	}

	private void put(Kind kind, String label, EObject element, String tip) {
		found.putIfAbsent(kind + " " + label, Labeled.of(kind, element, Mark.NONE, List.of(tip), label));
	}
}
