package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Gfs2;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Guests;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Gives storage that several nodes use at once what that takes. */
final class SharedStorage {
	private SharedStorage() {
	}

	/** Makes the DRBD resources below a group dual-primary, so that it can be active on all of its nodes. */
	static void share(VolumeGroup group) {
		group.getPhysicalVolumes().stream().map(PhysicalVolume::getResource).filter(Objects::nonNull)
				.forEach(SharedStorage::allowTwoPrimaries);
	}

	/** If that makes a second such resource, one node has to win both when only their link fails. */
	static void allowTwoPrimaries(DrbdResource replica) {
		Drbd drbd = (Drbd) replica.eContainer();
		if (Statements.first(replica, DualPrimary.class).isEmpty()
				&& Statements.first(drbd, DualPrimary.class).isEmpty()) {
			Insertions.put(replica, DesignFactory.eINSTANCE.createDualPrimary());
		}
		DrbdDefaults.decideRaces(replica);
	}

	/** Makes a node one of the two hosts of a new resource. */
	static void keepOn(DrbdResource replica, Node node) {
		if (!replica.getHosts().isEmpty() && !replica.getHosts().contains(node)) {
			replica.getHosts().set(1, node);
		}
	}

	/** Puts GFS2 on a volume, and has every node mount it. */
	static void addGfs2(LogicalVolume volume, String mountPoint) {
		Cluster design = (Cluster) EcoreUtil.getRootContainer(volume);
		Gfs2 gfs2 = DesignFactory.eINSTANCE.createGfs2();
		gfs2.setName(NextFree.unused(design, Literals.GFS2, NewVolume.nameOf(mountPoint)));
		Map<Guest, List<String>> before = directories(design);
		volume.setGfs2(gfs2);
		volume.setMountPoint(NewVolume.checked(mountPoint));
		keepFilesOfGuests(design, before);
		share((VolumeGroup) volume.eContainer());
		for (ServiceResource last : startOnEveryNode((VolumeGroup) volume.eContainer())) {
			start(last, "clusterfs", gfs2.getName());
		}
	}

	/** By default they are on the first GFS2. Moving them would restart the guests, and tie them to its nodes. */
	private static void keepFilesOfGuests(Cluster design, Map<Guest, List<String>> before) {
		directories(design).forEach((guest, now) -> {
			List<String> old = before.get(guest);
			if (guest.getStatements().isEmpty()) {
				// Any statement would make it a guest whose definition is generated, over the one on the nodes.
				if (!old.getFirst().equals(now.getFirst()) && GuestServices.vm(guest).isPresent()) {
					throw new RefusedEdit("The definition of " + guest.getName() + " is only on the nodes, and "
							+ "would be looked for on the new file system. Import it first.");
				}
			} else if (!old.getFirst().equals(now.getFirst())) {
				Parameters.set(guest, "defined-in", old.getFirst());
			}
			if (!old.getLast().equals(now.getLast()) && Settings.find(guest, "image").isPresent()) {
				Parameters.set(guest, "images-in", old.getLast());
			}
		});
	}

	/** For each guest, that of its definition and that of its images. */
	private static Map<Guest, List<String>> directories(Cluster design) {
		Guests guests = Stacks.effective(design).guests();
		return Statements.all(design, Guest.class).stream().collect(Collectors.toMap(guest -> guest,
				guest -> List.of(guests.definitions(guest).value(), guests.images(guest).value())));
	}

	/**
	 * Where the stack has init scripts for shared storage, adds a service that runs them unless there is one. Returns
	 * the resources that start the last script.
	 */
	static List<ServiceResource> startOnEveryNode(VolumeGroup group) {
		Cluster design = (Cluster) group.eContainer();
		boolean isReplicated = group.getPhysicalVolumes().stream().anyMatch(one -> one.getResource() != null);
		List<String> scripts = Stacks.of(design).conventions().storageScripts().stream()
				.filter(script -> isReplicated || !script.equals("drbd")).toList();
		if (scripts.isEmpty()) {
			return List.of();
		}
		List<ServiceResource> there = EcoreUtil2.getAllContentsOfType(design, ServiceResource.class).stream()
				.filter(one -> "script".equals(one.getType()) && scripts.getLast().equals(one.getName())).toList();
		if (!there.isEmpty()) {
			return there;
		}
		Service service = DesignFactory.eINSTANCE.createService();
		service.setName(NextFree.unused(design, Literals.SERVICE, "storage"));
		service.setPerNode(true);
		Block last = Insertions.put(design, service);
		for (String script : scripts) {
			last = start(last, "script", script);
		}
		return List.of((ServiceResource) last);
	}

	private static ServiceResource start(Block parent, String type, String name) {
		ServiceResource resource = DesignFactory.eINSTANCE.createServiceResource();
		resource.setType(type);
		resource.setName(name);
		return Insertions.put(parent, resource);
	}
}
