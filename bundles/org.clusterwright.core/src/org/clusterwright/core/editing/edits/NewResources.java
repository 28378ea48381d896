package org.clusterwright.core.editing.edits;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.UsesByValue;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Makes a resource for a service, with the name and the parameters that the rest of the design suggests. */
final class NewResources {
	private final Block parent;
	private final NextFree free;
	private final EffectiveCluster cluster;
	private final ServiceResource made = DesignFactory.eINSTANCE.createServiceResource();

	private NewResources(Block parent, String type) {
		this.parent = parent;
		free = new NextFree((Cluster) EcoreUtil.getRootContainer(parent));
		cluster = free.effective();
		made.setType(type);
	}

	/** A resource that is meant for {@code parent} and stands nowhere yet. */
	static ServiceResource make(Block parent, String type) {
		return new NewResources(parent, type).make();
	}

	static Service service(Block block) {
		return block instanceof Service service ? service : service((Block) block.eContainer());
	}

	private ServiceResource make() {
		String service = service(parent).getName();
		made.setName(switch (made.getType()) {
			case "drbd" -> drbd();
			case "lvm" -> unused(lvm().orElse(service + "_lvm"));
			case "fs" -> unused(fileSystem().orElse(service) + "_fs");
			case "ip" -> address();
			case "exportfs" -> {
				export();
				yield unused(service + "_export");
			}
			// These are named after what they run.
			case "systemd", "script" -> unused(service);
			default -> unused(service + "_" + made.getType());
		});
		return made;
	}

	private String unused(String name) {
		Set<String> taken = NextFree.names(parent, Literals.SERVICE_RESOURCE);
		taken.addAll(NextFree.names(parent, Literals.RESOURCE_DEFINITION));
		return taken.contains(name) ? NextFree.name(name, taken) : name;
	}

	/** What the design's resources of a type have for a parameter. */
	private List<String> values(String type, String key) {
		return cluster.services().defined().stream().filter(r -> r.type().equals(type)).flatMap(r -> r.parameter(key).stream()).map(p -> p.value().value()).toList();
	}

	private String drbd() {
		List<String> started = cluster.services().all().stream().flatMap(s -> s.all().stream()).filter(r -> r.type().equals("drbd")).map(cluster.services()::definition)
				.flatMap(r -> r.parameter("resource").stream()).map(p -> p.value().value()).toList();
		List<GuestDisk> guestDisks = Statements.all(cluster.design(), Guest.class).stream().flatMap(g -> Statements.all(g, GuestDisk.class).stream()).toList();
		return cluster.replication().resources().stream().filter(r -> !cluster.replication().isDualPrimary(r) && guestDisks.stream().noneMatch(d -> d.getResource() == r.design()))
				.map(r -> r.name().value()).filter(name -> !started.contains(name)).findFirst()
				.or(() -> unusedDualPrimary(started))
				.orElseThrow(() -> new RefusedEdit("There is no unused DRBD resource. Add a disk on the Storage page "
				+ "and a resource on the DRBD page first, or use Add > Volume."));
	}

	/** Takes a resource that is dual-primary only because all are, and that nothing uses yet. A service promotes it on one node. */
	private Optional<String> unusedDualPrimary(List<String> started) {
		Optional<DrbdResource> unused = cluster.replication().resources().stream()
				.filter(r -> !started.contains(r.name().value()) && IncomingReferences.to(Set.of(r.design())).isEmpty() && UsesByValue.of(r.design()).isEmpty()
						&& Stream.of("fs", "clusterfs").noneMatch(type -> values(type, "device").contains(r.volume().device().value())))
				.map(ReplicatedResource::design).filter(r -> Statements.first(r, DualPrimary.class).isEmpty()).findFirst();
		unused.ifPresent(DrbdEdits::endDualPrimary);
		return unused.map(DrbdResource::getName);
	}

	/** Takes a volume group that nothing activates yet, preferably the one on the enclosing DRBD resource. */
	private Optional<String> lvm() {
		List<String> started = values("lvm", "vg-name");
		Optional<String> group = cluster.volumes().groups().stream().filter(g -> !g.local() && !g.clustered().value() && !started.contains(g.name().value()))
				.min(Comparator.comparing(g -> !isOnParent(g))).map(g -> g.name().value());
		group.ifPresent(name -> Parameters.set(made, "vg-name", name));
		return group;
	}

	private boolean isOnParent(EffectiveVolumeGroup group) {
		return enclosing("drbd").filter(drbd -> group.physicalVolumes().stream().flatMap(p -> p.resource().stream()).anyMatch(r -> r.getName().equals(drbd.getName()))).isPresent();
	}

	private Optional<ServiceResource> enclosing(String type) {
		return parent instanceof ServiceResource resource && type.equals(resource.getType()) ? Optional.of(resource) : Optional.empty();
	}

	/** Returns the name of what the file system is on. */
	private Optional<String> fileSystem() {
		Optional<EffectiveVolume> volume = enclosing("lvm").flatMap(lvm -> Settings.text(lvm, "vg-name")).stream()
				.flatMap(name -> cluster.volumes().groups().stream().filter(g -> g.name().value().equals(name.value()))).flatMap(g -> g.volumes().stream())
				.filter(v -> !v.isSwap() && !cluster.services().mounts(v)).findFirst();
		volume.ifPresent(v -> Parameters.set(made, "device", v.device().value()));
		volume.flatMap(EffectiveVolume::mount).map(EffectiveMount::point).ifPresent(point -> Parameters.set(made, "mountpoint", point.value()));
		volume.flatMap(EffectiveVolume::fileSystem).ifPresentOrElse(type -> Parameters.set(made, "fstype", type.value()), this::usualFileSystem);
		likeTheLast("force-unmount");
		return volume.map(v -> v.name().value()).or(() -> enclosing("drbd").map(ServiceResource::getName));
	}

	/** That of the service's last file system, else of the design's. */
	private void usualFileSystem() {
		values("fs", "fstype").stream().reduce((a, b) -> b).ifPresent(type -> Parameters.set(made, "fstype", type));
		likeTheLast("fstype");
	}

	private void export() {
		values("exportfs", "clientspec").stream().reduce((a, b) -> b).ifPresent(clients -> Parameters.set(made, "clientspec", clients));
		likeTheLast("clientspec");
		long highest = values("exportfs", "fsid").stream().filter(id -> id.matches("[0-9]{1,9}")).mapToLong(Long::parseLong).max().orElse(0);
		Parameters.set(made, "fsid", String.valueOf(highest + 1));
		likeTheLast("options");
	}

	/** Copies a parameter from the service's last resource of the same type. */
	private void likeTheLast(String key) {
		cluster.services().instances(service(parent)).stream().flatMap(s -> s.all().stream()).filter(r -> r.type().equals(made.getType())).map(cluster.services()::definition)
				.flatMap(r -> r.parameter(key).stream()).filter(p -> p.value().isSet()).reduce((a, b) -> b).ifPresent(p -> Parameters.set(made, key, p.value().value()));
	}

	/** The address after the last floating one, else after those of the nodes on the network of the clients. */
	private String address() {
		ServiceEdits.watchLink(cluster.design(), made);
		Stream<Address> floating = cluster.services().floatingAddresses().values().stream().sorted(Comparator.reverseOrder());
		Stream<Address> nodes = cluster.networks().all().stream().sorted(Comparator.comparing(n -> cluster.networks().gateways(n).isEmpty()))
				.flatMap(n -> cluster.nodes().stream().flatMap(node -> cluster.networks().addresses(node, n).stream().limit(1)).map(a -> a.value()).max(Address::compareTo).stream());
		return Stream.concat(floating, nodes).flatMap(last -> after(last).stream()).findFirst()
				.orElseThrow(() -> new RefusedEdit("No network has a free address. Add a network, or widen its subnet, on the Network page first."));
	}

	private Optional<String> after(Address last) {
		Optional<Cidr> subnet = free.networkOf(last).flatMap(n -> n.subnet(last.version())).map(s -> s.value());
		return subnet.flatMap(s -> free.floatingAddress(s, last).map(address -> address + "/" + s.prefix()));
	}
}
