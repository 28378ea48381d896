package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;

/**
 * The backing disk of a DRBD volume on one node, and whether its metadata describes it. External metadata outlives its
 * disk, and nothing in it names that disk. DRBD believes it, and takes any other disk for up to date.
 */
public record CopyDisk(ReplicatedResource resource, ReplicaVolume volume, ReplicaDisk disk) {
	/** Empty for a diskless node. */
	public static List<CopyDisk> on(ReplicatedResource resource, EffectiveNode node) {
		return resource.volumes().stream().flatMap(volume -> volume.on(node).filter(disk -> disk.disk().isPresent())
				.map(disk -> new CopyDisk(resource, volume, disk)).stream()).toList();
	}

	/** Of all nodes. */
	public static List<CopyDisk> of(ReplicatedResource resource) {
		return resource.hosts().stream().flatMap(host -> on(resource, host.node()).stream()).toList();
	}

	public String resourceName() {
		return resource.name().value();
	}

	/** RESOURCE/VOLUME, as drbdadm takes it. */
	public String name() {
		return resourceName() + "/" + volume.number();
	}

	public String node() {
		return disk.host().node().name().value();
	}

	public String path() {
		return disk.disk().orElseThrow().value();
	}

	public boolean isExternal() {
		return disk.metaDevice().isPresent();
	}

	/** The same volume on the other nodes. */
	public List<CopyDisk> others() {
		return of(resource).stream().filter(other -> other.name().equals(name()) && !other.node().equals(node()))
				.toList();
	}

	public boolean isAttached(NodeStorage storage) {
		return storage.drbd().isAttached(resourceName(), volume.number());
	}

	/** Whether it holds a whole copy, however old. One that is being filled does not. */
	public boolean isFilled(NodeStorage storage) {
		return storage.drbd().isUpToDate(resourceName())
				|| storage.drbd().metadata(name()).equals(Optional.of("consistent"));
	}

	/** Absent if the disk does not exist. One that is to get a stable name still has its installed path. */
	public Optional<NodeStorage.Device> device(NodeStorage storage) {
		return storage.device(path()).or(() -> storage.device(storage.drbd().hosts(resourceName())
				.getOrDefault(disk.host().name().value(), Map.of()).getOrDefault(volume.number() + " backing", "")));
	}

	/**
	 * Whether it has metadata that counts.
	 *
	 * @param mayBeNew see {@link #hasVoidMetadata}
	 */
	public boolean hasMetadata(Function<String, NodeStorage> nodes, boolean mayBeNew) {
		NodeStorage storage = nodes.apply(node());
		return isAttached(storage) || device(storage).filter(device -> isExternal()
				? storage.drbd().metadata(name()).isPresent() && !hasVoidMetadata(nodes, mayBeNew)
				: device.content().equals(NodeStorage.DRBD)).isPresent();
	}

	/**
	 * Whether DRBD would attach it with the external metadata of another disk.
	 *
	 * @param mayBeNew whether it may have been swapped. Raw data looks as blank as a new disk, and then counts as one.
	 */
	public boolean hasVoidMetadata(Function<String, NodeStorage> nodes, boolean mayBeNew) {
		NodeStorage storage = nodes.apply(node());
		return isExternal() && !isAttached(storage)
				&& storage.drbd().metadata(name()).filter(state -> !state.equals("new")).isPresent()
				&& device(storage).map(device -> mayBeNew && device.isBlank() || lacksSignature(nodes)).orElse(true);
	}

	/** Whether DRBD has attached a blank disk with such metadata already. */
	public boolean isFalselyCurrent(Function<String, NodeStorage> nodes) {
		NodeStorage storage = nodes.apply(node());
		return isExternal() && storage.drbd().isUpToDate(resourceName())
				&& device(storage).filter(NodeStorage.Device::isBlank).isPresent() && others().stream()
						.anyMatch(other -> other.isUpToDate(nodes) && other.signature(nodes).isPresent());
	}

	/** A signature of its own only gives way to that of a copy that is up to date. */
	private boolean lacksSignature(Function<String, NodeStorage> nodes) {
		NodeStorage.Device own = device(nodes.apply(node())).orElseThrow();
		return others().stream().filter(other -> other.isUpToDate(nodes)
				|| own.isBlank() && other.isFilled(nodes.apply(other.node())))
				.flatMap(other -> other.signature(nodes).stream()).anyMatch(found -> !found.equals(own.content()));
	}

	private boolean isUpToDate(Function<String, NodeStorage> nodes) {
		return nodes.apply(node()).drbd().isUpToDate(resourceName());
	}

	private Optional<String> signature(Function<String, NodeStorage> nodes) {
		return device(nodes.apply(node())).map(NodeStorage.Device::content)
				.filter(content -> !List.of(NodeStorage.NONE, NodeStorage.UNKNOWN, NodeStorage.DRBD).contains(content));
	}

	@Override
	public String toString() {
		return path() + " on " + node();
	}
}
