package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import org.clusterwright.apply.guard.StorageCondition;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/**
 * A design, the storage that its nodes have, and what the work planned so far does to their devices. The layers are
 * planned from the bottom up, so each finds here what has become of the devices below it.
 */
final class StorageSite {
	private record Place(EffectiveNode node, String path) {
		@Override
		public boolean equals(Object other) {
			return other instanceof Place place && place.node == node && place.path.equals(path);
		}

		@Override
		public int hashCode() {
			return path.hashCode();
		}
	}

	static final String LOST = "the disks do not hold what the design describes, and a restore formats nothing";

	private final RunbookCluster runbook;
	private final Map<String, NodeStorage> nodes;
	private final Map<String, List<String>> users = new HashMap<>();
	private final ManagedStorage managed;
	private final ManagedStorage wanted;
	private final StorageChanges changes;
	private final FirstSupplies supplies = new FirstSupplies();
	private final BlankSpace blank = new BlankSpace(this);
	private final List<DrbdMove> moves = new ArrayList<>();
	private final List<DrbdRefill> refills = new ArrayList<>();
	private final Map<Place, Long> grown = new HashMap<>();
	private final Set<Place> created = new HashSet<>();
	private final Map<Place, String> kernelPaths = new HashMap<>();

	/** {@code nodes} has an entry for the name of each of the design's nodes. */
	StorageSite(RunbookCluster runbook, Map<String, NodeStorage> nodes) {
		this(runbook, nodes, false);
	}

	/** @param keepsData whether the disks must hold all that the design describes, as in a restore */
	StorageSite(RunbookCluster runbook, Map<String, NodeStorage> nodes, boolean keepsData) {
		changes = new StorageChanges(keepsData);
		this.runbook = runbook;
		this.nodes = nodes;
		this.managed = new ManagedStorage(cluster(),
				nodes.values().stream().flatMap(node -> node.cibLines().stream()).toList());
		this.wanted = new ManagedStorage(cluster(), cibLines(runbook));
		Mount.all(cluster())
				.forEach(mount -> users.put(mount.device(), mount.nodes().stream().map(StorageSite::name).toList()));
	}

	static List<String> cibLines(RunbookCluster runbook) {
		return runbook.file(runbook.first(), runbook.cluster().stack().configuration().path())
				.map(file -> file.content().text().lines().toList()).orElse(List.of());
	}

	RunbookCluster runbook() {
		return runbook;
	}

	EffectiveCluster cluster() {
		return runbook.cluster();
	}

	NodeStorage on(EffectiveNode node) {
		return nodes.get(node.name().value());
	}

	EffectiveNode node(String name) {
		return cluster().nodes().stream().filter(node -> name(node).equals(name)).findFirst().orElseThrow();
	}

	NodeStorage named(String node) {
		return nodes.get(node);
	}

	/** What Pacemaker manages now. */
	ManagedStorage managed() {
		return managed;
	}

	/** What Pacemaker manages in the design. */
	ManagedStorage wanted() {
		return wanted;
	}

	/** Whether the plan hands the file system on a device over to Pacemaker. */
	boolean isHandedOver(String device) {
		return wanted.hasFileSystem(device) && !isInUse(device);
	}

	/** Whether Pacemaker or anybody else has a file system on the device. Apply then neither fills nor unmounts it. */
	boolean isInUse(String device) {
		return managed.hasFileSystem(device) || users(device).stream().map(nodes::get)
				.anyMatch(storage -> storage.isInCib(device) || storage.isMountedByAnother(device));
	}

	/** On other nodes, the same path may be another disk. */
	List<String> users(String device) {
		return users.getOrDefault(device, List.copyOf(new TreeSet<>(nodes.keySet())));
	}

	/** For a device that the plan would stop, so that Pacemaker can start it. */
	void refuseIfMounted(List<EffectiveNode> hosts, String device) {
		hosts.stream().filter(node -> on(node).isMountedByAnother(device)).forEach(node -> refuse(device
				+ " is mounted on " + name(node) + ", and apply unmounts nothing that it has not mounted. Unmount it, "
				+ "so that Pacemaker can take it over."));
	}

	Precondition deviceIsUnused(String device) {
		return new StorageCondition("nobody else uses " + device, users(device), (node, storage) -> Optional
				.of(device + " is now mounted on " + node.name() + ", or managed by Pacemaker. Plan again.")
				.filter(_ -> storage.isInCib(device) || storage.isMountedByAnother(device)));
	}

	FirstSupplies supplies() {
		return supplies;
	}

	BlankSpace blank() {
		return blank;
	}

	StorageChanges changes() {
		return changes;
	}

	/** The DRBD resources that get other hosts. */
	List<DrbdMove> moves() {
		return moves;
	}

	List<DrbdRefill> refills() {
		return refills;
	}

	boolean isMoving(ReplicatedResource resource) {
		return moves.stream().anyMatch(move -> move.resource() == resource);
	}

	void refuse(String reason) {
		changes.refusals().add(reason);
	}

	boolean keepsData() {
		return changes.keepsData();
	}

	/**
	 * Calls a step script that creates what is missing, and asks first. In a restore it gets no answer, so it only
	 * makes the new system know what is on the disks.
	 */
	String call(String step, String... operands) {
		if (!keepsData()) {
			return ShellLines.confirmed(step, operands);
		}
		return ShellLines.require(ShellLines.script(step, List.of(operands)) + " < /dev/null", LOST);
	}

	void note(String text) {
		changes.notes().add(text);
	}

	void grow(EffectiveNode node, String path, long bytes) {
		grown.put(new Place(node, path), bytes);
	}

	boolean grows(EffectiveNode node, String path) {
		return grown.containsKey(new Place(node, path));
	}

	/** The size of an existing device once the work planned so far is done. */
	Optional<Long> bytes(EffectiveNode node, String path) {
		return Optional.ofNullable(grown.get(new Place(node, path)))
				.or(() -> on(node).device(path).map(NodeStorage.Device::bytes));
	}

	void create(EffectiveNode node, String path) {
		created.add(new Place(node, path));
	}

	boolean isCreated(EffectiveNode node, String path) {
		return created.contains(new Place(node, path));
	}

	/** For an existing partition that does not have its stable name yet. */
	void identify(EffectiveNode node, String path, String kernelPath) {
		kernelPaths.put(new Place(node, path), kernelPath);
	}

	Optional<String> kernelPath(EffectiveNode node, String path) {
		return on(node).device(path).map(NodeStorage.Device::kernelPath)
				.or(() -> Optional.ofNullable(kernelPaths.get(new Place(node, path))));
	}

	/** Refuses a device that holds anything but what an interrupted run leaves on it, which is {@code own}. */
	void requireBlank(EffectiveNode node, String path, String own, String use) {
		if (keepsData()) {
			return;
		}
		String place = path + " on " + name(node);
		Function<NodeStorage, Optional<String>> fault = storage -> storage.device(path)
				.filter(device -> !device.isBlank() && !device.content().equals(own))
				.filter(device -> !device.kernelPath().startsWith("/dev/drbd"))
				.map(device -> place + " is not blank (" + device.content() + "), so it cannot become " + use
						+ ". If you no longer need its data: wipefs --all " + path);
		fault.apply(on(node)).ifPresent(this::refuse);
		// Where something is allowed, the step's script tells it from the rest, and keeps it.
		if (own.isEmpty() && !path.startsWith("/dev/drbd")) {
			changes.requireBeforeWriting(new StorageCondition(place + " is blank", List.of(name(node)),
					(_, storage) -> fault.apply(storage)));
		}
	}

	static String name(EffectiveNode node) {
		return node.name().value();
	}

	static String names(Collection<EffectiveNode> nodes) {
		return WordList.of(nodes.stream().map(StorageSite::name).toList());
	}
}
