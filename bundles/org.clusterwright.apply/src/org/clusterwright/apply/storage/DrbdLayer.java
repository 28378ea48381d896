package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.act.AttachCopy;
import org.clusterwright.apply.act.DiscardCopy;
import org.clusterwright.apply.guard.CopyCondition;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.state.NodeDrbd;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/** Plans DRBD: options, sizes and hosts of the resources that exist, and the first start of the others. */
final class DrbdLayer {
	private final StorageSite site;
	private final Draft draft;
	private final CopyMarks marks;
	private final List<ReplicatedResource> started = new ArrayList<>();

	DrbdLayer(StorageSite site, Draft draft) {
		this.site = site;
		this.draft = draft;
		marks = new CopyMarks(site, draft);
	}

	static List<EffectiveNode> nodes(ReplicatedResource resource) {
		return resource.hosts().stream().map(ReplicaHost::node).toList();
	}

	/** @param changedFiles the paths of the files that the plan replaces on any node */
	void plan(Set<String> changedFiles) {
		List<ReplicatedResource> all = site.runbook().replicated();
		for (ReplicatedResource resource : all) {
			// In a restore, a backing disk may not show yet. The start checks its metadata when it does.
			if (!site.keepsData()) {
				discardVoidMetadata(resource);
			}
			Optional<DrbdMove> move = DrbdMove.of(site, draft, resource);
			if (move.isPresent()) {
				prepare(move.get());
				continue;
			}
			if (refill(resource)) {
				continue;
			}
			if (new DrbdIdentity(site, resource).compare()) {
				adjust(resource, changedFiles);
			}
			if (CopyDisk.of(resource).stream().anyMatch(this::hasMetadata)) {
				new DrbdGrowth(site, resource).plan();
			}
			nodes(resource).forEach(node -> withoutMetadata(resource, node).forEach(this::checkDisks));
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
		if (!blank.isEmpty() && !site.keepsData()) {
			createMetadata(title("Create the metadata of", blank), blank, site.cluster().nodes());
		}
		if (!started.isEmpty()) {
			start();
		}
		for (DrbdMove move : site.moves()) {
			new DrbdMoveCheck(site, draft, move).checkCircumstances();
			createMetadata("Create the metadata of " + move.name() + " on "
					+ WordList.of(DrbdMove.names(move.coming())), List.of(move.resource()),
					DrbdMove.nodes(move.coming()));
			new DrbdMoveWork(site, move).planSync();
		}
	}

	private void start() {
		StorageChanges.Work work = site.changes().addAct(title("Start", started), Kind.PLAIN,
				started.getFirst().name().origin(),
				step -> AttachCopy.forFirstTime(step, started, site.cluster().nodes()));
		if (site.keepsData()) {
			List<CopyDisk> disks = started.stream().flatMap(resource -> CopyDisk.of(resource).stream()).toList();
			// A volume or an array shows only when its node has the programs for it.
			disks.stream().filter(disk -> CopyDisk.of(disk.resource()).stream()
					.allMatch(copy -> copy.device(site.named(copy.node())).isPresent()))
					.forEach(disk -> whyLost(disk, site::named).ifPresent(site.changes()::refuseAsLost));
			work.requires(new CopyCondition("the disks hold DRBD's copies", disks, (disk, nodes) -> whyLost(disk, nodes)
					.map(why -> "A restore formats nothing, and " + why + ". Attach the disks that hold the data.")));
		}
	}

	/** DRBD's first start would declare copies equal of which none is whole. */
	private static Optional<String> whyLost(CopyDisk disk, Function<String, NodeStorage> nodes) {
		if (!disk.isAttached(nodes.apply(disk.node()))
				&& nodes.apply(disk.node()).drbd().metadata(disk.name()).isEmpty()) {
			return Optional.of(disk + " has no metadata of DRBD");
		}
		boolean hasWholeCopy = disk.isFilled(nodes.apply(disk.node()))
				|| disk.others().stream().anyMatch(other -> other.isFilled(nodes.apply(other.node())));
		return hasWholeCopy ? Optional.empty() : Optional.of("no node has a whole copy of " + disk.name());
	}

	private void createMetadata(String title, List<ReplicatedResource> resources, List<EffectiveNode> nodes) {
		List<CopyDisk> disks = nodes.stream()
				.flatMap(node -> resources.stream().flatMap(resource -> withoutMetadata(resource, node).stream()))
				.toList();
		if (!disks.isEmpty()) {
			Kind kind = site.blank().kindOf(title, BlankSpace.disksOf(disks));
			site.changes().addAct(title, kind, resources.getFirst().name().origin(),
					new DiscardCopy(disks, kind.effect())::createMetadata);
		}
	}

	/** Once the new disk has its partitions, a reboot or Pacemaker could attach it. So this comes first. */
	private void discardVoidMetadata(ReplicatedResource resource) {
		for (CopyDisk disk : CopyDisk.of(resource)) {
			if (disk.hasVoidMetadata(site::named, mayBeNew(disk))) {
				site.changes().addFirst("Discard the old metadata of " + disk.name() + " on " + disk.node(),
						resource.name().origin(), new DiscardCopy(List.of(disk))::wipeMetadata);
			} else if (disk.isFalselyCurrent(site::named)) {
				site.refuse("DRBD calls " + disk + " up to date, but it is blank, and another copy of "
						+ disk.resourceName() + " is not. A failover would lose the data. " + DiscardCopy.advice(disk));
			}
		}
	}

	/** Whether a resource in use has lost a copy, with a disk or a whole node. */
	private boolean refill(ReplicatedResource resource) {
		List<EffectiveNode> lost = resource.hosts().stream().filter(host -> !host.isDiskless()).map(ReplicaHost::node)
				.filter(node -> lacksMetadata(resource, node) || draft.newNodes().contains(StorageSite.name(node))
						|| marks.isRefilling(resource, node)).toList();
		if (lost.isEmpty() || !site.managed().hasDrbd(resource.name().value())) {
			return false;
		}
		new DrbdIdentity(site, resource).compare();
		for (EffectiveNode node : lost) {
			new DrbdRefill(site, draft, resource, node, lost).plan(withoutMetadata(resource, node));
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
		new DrbdIdentity(site, resource).compare();
		for (ReplicaHost host : move.coming()) {
			String own = marks.isMovingTo(resource, host.node()) ? NodeStorage.DRBD : "";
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
		add("Demote", started.stream().filter(site.cluster().replication()::isDualPrimary).toList(), "secondary");
		add("Stop", started, "down");
	}

	private void add(String verb, List<ReplicatedResource> resources, String command) {
		if (!resources.isEmpty()) {
			site.changes().add(title(verb, resources), Kind.PLAIN, resources.getFirst().name().origin(),
					names(resources, _ -> true), site.cluster().nodes(),
					node -> names(resources, resource -> resource.isOn(node)).stream()
							.map(name -> "drbdadm " + command + " " + quote(name)).toList());
		}
	}

	private static String title(String verb, List<ReplicatedResource> resources) {
		return verb + " the DRBD resource" + (resources.size() == 1 ? " " : "s ")
				+ WordList.of(names(resources, _ -> true));
	}

	private static List<String> names(List<ReplicatedResource> resources, Predicate<ReplicatedResource> chosen) {
		return resources.stream().filter(chosen).map(resource -> resource.name().value()).toList();
	}

	private boolean lacksMetadata(ReplicatedResource resource, EffectiveNode node) {
		return !withoutMetadata(resource, node).isEmpty();
	}

	private List<CopyDisk> withoutMetadata(ReplicatedResource resource, EffectiveNode node) {
		return CopyDisk.on(resource, node).stream().filter(disk -> !hasMetadata(disk)).toList();
	}

	private boolean hasMetadata(CopyDisk disk) {
		return disk.hasMetadata(site::named, mayBeNew(disk));
	}

	/** Of a detached disk: DRBD runs without it, its node has been away, or it has never been this copy. */
	private boolean mayBeNew(CopyDisk disk) {
		NodeDrbd drbd = site.named(disk.node()).drbd();
		ReplicaHost host = disk.disk().host();
		return drbd.isUp(disk.resourceName()) || !drbd.hosts(disk.resourceName()).containsKey(host.name().value())
				|| draft.newNodes().contains(disk.node()) || draft.state().behind().contains(disk.node())
				|| marks.isRefilling(disk.resource(), host.node()) || marks.isMovingTo(disk.resource(), host.node());
	}

	private void checkDisks(CopyDisk copy) {
		EffectiveNode node = copy.disk().host().node();
		site.requireBlank(node, copy.path(), "", "the backing disk of " + copy.resourceName());
		copy.disk().metaDevice()
				.ifPresent(disk -> site.requireBlank(node, disk, "", "the metadata disk of " + copy.resourceName()));
		site.create(node, copy.volume().device().value());
	}

	/** Adjusting would also start a resource that is down, and connect one after a split brain. */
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
				+ StorageSite.name(node), Kind.RELOAD, origin, List.of(node),
				_ -> AttachCopy.adjustOnlyOptions(name)));
	}
}
