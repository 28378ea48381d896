package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What names a disk, an array or a partition of one by its device: DRBD, volume groups, arrays. Devices are written with or without /dev/. */
final class DeviceReferences {
	private static final List<EAttribute> DEVICES = List.of(Literals.DRBD_RESOURCE__DISK, Literals.DRBD_PEER__DISK, Literals.DRBD_VOLUME__DISK, Literals.PHYSICAL_VOLUME__DEVICE);

	private final Block disk;

	/** @param disk a disk or an array of a design */
	DeviceReferences(Block disk) {
		this.disk = Objects.requireNonNull(disk);
	}

	/** The device of the disk itself. */
	String device() {
		return String.valueOf(((Named) disk).getName());
	}

	/** The device of a partition. */
	String device(long number) {
		return DeviceNames.partition(Stacks.of(disk), device(), number);
	}

	/** In the order of the text. */
	List<EObject> of(Set<String> devices) {
		return candidates().stream().filter(e -> e instanceof RaidArray array && array.getMembers().stream().anyMatch(m -> devices.contains(bare(m)))
				|| DEVICES.stream().anyMatch(a -> a.getEContainingClass().isInstance(e) && e.eGet(a) instanceof String d && devices.contains(bare(d)))).toList();
	}

	/** Lets all follow to other devices. */
	void rename(Map<String, String> devices) {
		for (EObject element : candidates()) {
			if (element instanceof TextValue value && String.valueOf(value.getText()).startsWith("/dev/")) {
				value.setText(next(value.getText(), devices));
			}
			for (EAttribute attribute : DEVICES) {
				if (attribute.getEContainingClass().isInstance(element) && element.eGet(attribute) instanceof String device && devices.containsKey(bare(device))) {
					element.eSet(attribute, next(device, devices));
				}
			}
			if (element instanceof RaidArray array && array.getMembers().stream().anyMatch(m -> devices.containsKey(bare(m)))) {
				array.getMembers().replaceAll(m -> next(m, devices));
			}
		}
	}

	/** A disk of one node is that node's alone: only what is said of the node means it. */
	private List<EObject> candidates() {
		EObject scope = disk.eContainer() instanceof Node node ? node : EcoreUtil.getRootContainer(disk);
		List<EObject> all = new ArrayList<>();
		scope.eAllContents().forEachRemaining(all::add);
		if (scope instanceof Node node) {
			EcoreUtil.getRootContainer(disk).eAllContents().forEachRemaining(e -> {
				if (e instanceof DrbdPeer peer && peer.getNode() == node) {
					all.add(peer);
				}
			});
		}
		return all;
	}

	static String bare(String device) {
		return device == null ? "" : device.replaceFirst("^/dev/", "");
	}

	private static String next(String device, Map<String, String> devices) {
		String to = devices.get(bare(device));
		return to == null ? device : device.startsWith("/dev/") ? "/dev/" + to : to;
	}
}
