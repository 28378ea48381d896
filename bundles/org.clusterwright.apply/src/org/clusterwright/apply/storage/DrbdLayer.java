package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/** Plans DRBD: options, sizes and hosts of the resources that exist, and the first start of the others. */
final class DrbdLayer {
	/** What probe.sh calls a device with internal metadata. */
	static final String METADATA = "drbd";

	private final StorageSite site;
	private final Draft draft;
	private final List<ReplicatedResource> started = new ArrayList<>();

	DrbdLayer(StorageSite site, Draft draft) {
		this.site = site;
		this.draft = draft;
	}

	static List<EffectiveNode> nodes(ReplicatedResource resource) {
		return resource.hosts().stream().map(ReplicaHost::node).toList();
	}

	/** @param changedFiles the paths of the files that the plan replaces on any node */
	void plan(Set<String> changedFiles) {
		List<ReplicatedResource> all = site.runbook().replicated();
		for (ReplicatedResource resource : all) {
			Optional<DrbdMove> move = DrbdMove.of(site, draft, resource);
			if (move.isPresent()) {
				prepare(move.get());
				continue;
			}
			if (refill(resource)) {
				continue;
			}
			if (new DrbdSettings(site, resource).compare()) {
				adjust(resource, changedFiles);
			}
			if (nodes(resource).stream().anyMatch(node -> hasMetadata(resource, node))) {
				new DrbdGrowth(site, resource).plan();
			}
			nodes(resource).stream().filter(node -> lacksMetadata(resource, node))
					.forEach(node -> checkDisks(resource, node));
			String name = resource.name().value();
			if (!site.managed().hasDrbd(name) && (site.wanted().hasDrbd(name)
					|| nodes(resource).stream().anyMatch(node -> lacksMetadata(resource, node)))) {
				started.add(resource);
				resource.volumes().forEach(volume -> site.refuseIfMounted(nodes(resource), volume.device().value()));
			}
		}
		List<ReplicatedResource> blank = all.stream().filter(resource -> !site.isMoving(resource))
				.filter(resource -> !site.managed().hasDrbd(resource.name().value()))
				.filter(resource -> nodes(resource).stream().anyMatch(node -> lacksMetadata(resource, node))).toList();
		add("Create the metadata of", Kind.CREATE, blank, (names, node) -> List.of(ShellLines.confirmed(
				Procedure.DRBD_METADATA, names.toArray(String[]::new))));
		add("Start", Kind.PLAIN, started,
				(names, node) -> List.of(ShellLines.script(Procedure.DRBD_FIRST_START, names)));
		for (DrbdMove move : site.moves()) {
			new DrbdMoveCheck(site, draft, move).checkCircumstances();
			site.changes().add("Create the metadata of " + move.name() + " on "
					+ WordList.of(DrbdMove.names(move.coming())), Kind.CREATE, move.resource().name().origin(),
					DrbdMove.nodes(move.coming()).stream().filter(node -> lacksMetadata(move.resource(), node))
							.toList(), node -> List.of(ShellLines.confirmed(Procedure.DRBD_METADATA, move.name())));
			new DrbdMoveWork(site, move).planSync();
		}
	}

	/** Whether a resource in use has lost a copy, with a disk or a whole node. */
	private boolean refill(ReplicatedResource resource) {
		List<EffectiveNode> lost = resource.hosts().stream().filter(host -> !host.isDiskless()).map(ReplicaHost::node)
				.filter(node -> lacksMetadata(resource, node) || draft.newNodes().contains(StorageSite.name(node))
						|| draft.state().node(StorageSite.name(node))
								.filter(state -> state.hasMark(DrbdRefill.mark(resource))).isPresent()).toList();
		if (lost.isEmpty() || !site.managed().hasDrbd(resource.name().value())) {
			return false;
		}
		new DrbdSettings(site, resource).compare();
		for (EffectiveNode node : lost) {
			new DrbdRefill(site, draft, resource, node, lost).plan(resource.volumes().stream()
					.filter(volume -> !hasMetadata(resource, volume, node).orElse(true)).toList());
		}
		return true;
	}

	/** Metadata that apply has not just created is somebody's data, even if it is an old copy of this resource. */
	private void prepare(DrbdMove move) {
		ReplicatedResource resource = move.resource();
		if (!new DrbdMoveCheck(site, draft, move).isPossible()) {
			return;
		}
		site.moves().add(move);
		new DrbdSettings(site, resource).compare();
		for (ReplicaHost host : move.coming()) {
			String own = DrbdMove.isBegun(draft, resource, host) ? METADATA : "";
			resource.volumes().stream().flatMap(volume -> volume.on(host.node()).stream())
					.filter(copy -> own.isEmpty() || copy.metaDevice().isEmpty())
					.flatMap(copy -> Stream.concat(copy.disk().map(Effective::value).stream(),
							copy.metaDevice().stream()))
					.forEach(disk -> site.requireBlank(host.node(), disk, own, "the new copy of " + move.name()));
		}
	}

	/** Whether the plan starts the resource by hand, because Pacemaker does not manage it yet. */
	boolean isStarted(ReplicatedResource resource) {
		return started.stream().anyMatch(other -> other == resource);
	}

	/** Stops what the plan has started, so that Pacemaker finds it stopped everywhere. */
	void release() {
		add("Demote", Kind.PLAIN, started.stream().filter(site.cluster().replication()::isDualPrimary).toList(),
				(names, node) -> names.stream().map(name -> "drbdadm secondary " + quote(name)).toList());
		add("Stop", Kind.PLAIN, started,
				(names, node) -> names.stream().map(name -> "drbdadm down " + quote(name)).toList());
	}

	private interface NodeCommands {
		List<String> of(List<String> resources, EffectiveNode node);
	}

	private void add(String verb, Kind kind, List<ReplicatedResource> resources, NodeCommands commands) {
		if (resources.isEmpty()) {
			return;
		}
		String title = verb + " the DRBD resource" + (resources.size() == 1 ? " " : "s ")
				+ WordList.of(names(resources, resource -> true));
		site.changes().add(title, kind, resources.getFirst().name().origin(), site.cluster().nodes(), node -> {
			List<String> here = names(resources, resource -> resource.isOn(node));
			return here.isEmpty() ? List.of() : commands.of(here, node);
		}).aboutCopiesOf(names(resources, resource -> true));
	}

	private static List<String> names(List<ReplicatedResource> resources, Predicate<ReplicatedResource> chosen) {
		return resources.stream().filter(chosen).map(resource -> resource.name().value()).toList();
	}

	private boolean hasMetadata(ReplicatedResource resource, EffectiveNode node) {
		return resource.volumes().stream().anyMatch(volume -> hasMetadata(resource, volume, node).orElse(false));
	}

	private boolean lacksMetadata(ReplicatedResource resource, EffectiveNode node) {
		return resource.volumes().stream().anyMatch(volume -> !hasMetadata(resource, volume, node).orElse(true));
	}

	/** Absent for a node without a disk. */
	private Optional<Boolean> hasMetadata(ReplicatedResource resource, ReplicaVolume volume, EffectiveNode node) {
		NodeStorage storage = site.on(node);
		String name = resource.name().value();
		// Only the installed path of a disk that gets a stable name has been looked at.
		String installed = storage.drbd().hosts(name).getOrDefault(node.systemName().value(), Map.of())
				.getOrDefault(volume.number() + " backing", "");
		return volume.on(node).flatMap(copy -> copy.disk().map(disk -> storage.drbd().isAttached(name, volume.number())
				|| (copy.metaDevice().isPresent()
						? storage.drbd().hasExternalMetadata(StorageProbe.name(resource, volume))
						: storage.device(disk.value()).or(() -> storage.device(installed))
								.filter(device -> device.content().equals(METADATA)).isPresent())));
	}

	private void checkDisks(ReplicatedResource resource, EffectiveNode node) {
		String name = resource.name().value();
		for (ReplicaVolume volume : resource.volumes()) {
			Optional<ReplicaDisk> copy = volume.on(node).filter(c -> !hasMetadata(resource, volume, node).orElse(true));
			copy.flatMap(ReplicaDisk::disk)
					.ifPresent(disk -> site.requireBlank(node, disk.value(), "", "the backing disk of " + name));
			copy.flatMap(ReplicaDisk::metaDevice)
					.ifPresent(disk -> site.requireBlank(node, disk, "", "the metadata disk of " + name));
			copy.ifPresent(c -> site.create(node, volume.device().value()));
		}
	}

	/** "drbdadm adjust" would also start a resource that is down, and connect one after a split brain. */
	private void adjust(ReplicatedResource resource, Set<String> changedFiles) {
		String name = resource.name().value();
		boolean isChanged = changedFiles.contains(resource.file()) || site.cluster().replication().files().stream()
				.filter(file -> site.runbook().replicated().stream().noneMatch(other -> other.file().equals(file)))
				.anyMatch(changedFiles::contains);
		List<EffectiveNode> nodes = new ArrayList<>();
		for (EffectiveNode node : nodes(resource)) {
			NodeDrbd drbd = site.on(node).drbd();
			List<String> others = drbd.adjustments(name).stream().filter(call -> !call.endsWith("-options")).toList();
			if (drbd.isStandAlone(name) || drbd.isUp(name) && !others.isEmpty()) {
				site.note("The DRBD resource " + name + " on " + StorageSite.name(node) + (drbd.isStandAlone(name)
						? " is StandAlone" : " needs more than new options (" + String.join(", ", others) + ")")
						+ ", so it is not adjusted. It reads its files when it next starts.");
			} else if (drbd.isUp(name) && (isChanged || !drbd.adjustments(name).isEmpty())) {
				nodes.add(node);
			}
		}
		Origin origin = resource.name().origin();
		// A change of protocol on one node is sent to its peer, so the nodes must not do it at the same time.
		nodes.forEach(node -> site.changes().add("Adjust the options of the DRBD resource " + name + " on "
				+ StorageSite.name(node), Kind.RELOAD, origin, List.of(node), here -> adjustCommands(name)));
	}

	/** The dry run's arguments are never printed: they may hold a shared secret. */
	private static List<String> adjustCommands(String name) {
		String calls = "calls=$(drbdadm -d adjust " + quote(name) + ")";
		return List.of(calls,
				ShellLines.require("! echo \"$calls\" | awk 'NF && $2 !~ /-options$/ { print $2 }' | grep .",
						name + " needs these calls, which would interrupt or start it; it was not adjusted"),
				"drbdadm adjust " + quote(name), calls,
				ShellLines.require("[ -z \"$calls\" ]", name + " still differs from its files"));
	}
}
