package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.StorageStack.Chain;
import org.clusterwright.core.diagram.StorageStack.Group;
import org.clusterwright.core.diagram.StorageStack.Item;
import org.clusterwright.core.diagram.StorageStack.Slice;
import org.clusterwright.core.diagram.StorageStack.Volume;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** Turns a node's {@link StorageStack} into one tree of parts for each device. */
final class StorageTree {
	private final EffectiveCluster cluster;
	private final StorageStacks stacks;
	private final Map<String, StoragePart> sources = new HashMap<>();

	private StorageTree(EffectiveCluster cluster, StorageStacks stacks) {
		this.cluster = cluster;
		this.stacks = stacks;
	}

	static List<StoragePart> devices(EffectiveCluster cluster, StorageStacks stacks, EffectiveNode node) {
		StorageStack stack = stacks.of(node);
		StorageTree tree = new StorageTree(cluster, stacks);
		List<StoragePart> devices = stack.groups().stream().map(tree::device).toList();
		stack.chains().forEach(tree::chain);
		return devices;
	}

	private StoragePart device(Group group) {
		StoragePart device = slice(group.device());
		// A single disk and its device are the same thing.
		group.members().stream().filter(member -> group.members().size() > 1 || member.label().startsWith("/"))
				.forEach(member -> device.members().add(part(member)));
		group.slices().forEach(slice -> device.add(slice(slice)));
		return device;
	}

	private StoragePart slice(Slice slice) {
		StoragePart part = part(slice.item());
		slice.use().ifPresent(use -> part.add(part(use)));
		sources.putIfAbsent(slice.path(), part);
		return part;
	}

	private void chain(Chain chain) {
		StoragePart source = sources.get(chain.source());
		StoragePart device = chain.replica().map(this::part).map(source::add).orElse(source);
		chain.mount().ifPresent(mount -> device.add(part(mount)));
		chain.group().ifPresent(group -> volumes(device.add(part(group)), chain.volumes()));
	}

	private void volumes(StoragePart group, List<Volume> volumes) {
		for (Volume volume : volumes) {
			StoragePart device = group.add(part(volume.item()));
			StoragePart last = device;
			for (Item user : volume.users()) {
				StoragePart added = (user.kind() == Kind.DRBD ? device : last).add(part(user));
				last = user.kind() == Kind.GUEST ? last : added;
			}
			volumes(last, volume.inner());
		}
	}

	private StoragePart part(Item item) {
		String text = item.label();
		String name = text.startsWith("/dev/") ? text.split(" ", 2)[0] : text;
		List<String> label = new ArrayList<>(List.of(text));
		List<String> tip = new ArrayList<>(item.tip());
		if (item.kind() == Kind.PARTITION || item.kind() == Kind.VOLUME) {
			// It stands next to its disk or group, so the rest of its path says nothing new.
			String own = ElementNames.name(item.element());
			label.set(0, own.substring(own.lastIndexOf('/') + 1) + text.substring(name.length()));
			tip.addFirst(name);
		} else if (item.kind() == Kind.VOLUME_GROUP && item.element() instanceof VolumeGroup group) {
			Item lvm = stacks.lvm(cluster.volumes().of(group).orElseThrow());
			label.add(lvm.label());
			tip.addAll(lvm.tip());
		}
		Mark mark = item.elsewhere() ? Mark.ELSEWHERE : Mark.NONE;
		StoragePart part = new StoragePart(new Labeled(item.kind(), label, mark, Optional.of(item.element()), tip),
				name, item.kind() == Kind.DEVICE && cluster.partitions().isShared(name));
		item.guests().forEach(guest -> part.add(part(guest)));
		return part;
	}
}
