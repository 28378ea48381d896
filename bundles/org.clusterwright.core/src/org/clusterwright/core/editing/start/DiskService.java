package org.clusterwright.core.editing.start;

import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.core.editing.edits.DrbdEdits;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * A new service with all that it stands on: a disk, its partition, a DRBD resource, a file system and an address.
 *
 * @param address empty for none
 * @param server  the systemd unit or init script that starts last; empty for none
 */
public record DiskService(String name, String disk, String size, String mountPoint, String fileSystem, String address,
		String server) {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	/** With what the design leaves unused. The design stays as it is. */
	public static DiskService suggested(Cluster design) {
		Cluster cluster = EcoreUtil.copy(design);
		Disk disk = StorageEdits.addDataDisk(cluster);
		Service service = ServiceEdits.addService(cluster, Optional.empty());
		String type = Settings.text(ServiceEdits.addChild(Optional.of(service), "fs"), "fstype")
				.map(Effective::value).orElse("ext4");
		return new DiskService(service.getName(), disk.getName(), disk.getSize().text(),
				mountPointOf(service.getName()), type, freeAddress(service), "");
	}

	public static String mountPointOf(String name) {
		return "/srv/" + name;
	}

	private static String freeAddress(Service service) {
		try {
			return ServiceEdits.addChild(Optional.of(service), "ip").getName();
		} catch (RefusedEdit noneFree) {
			return "";
		}
	}

	/** @throws RefusedEdit with the name of the value that is wrong */
	public Service addTo(Cluster cluster) {
		return addTo(cluster, () -> addReplica(cluster));
	}

	/** @param replica adds its DRBD resource, instead of one on a new disk */
	public Service addTo(Cluster cluster, Supplier<DrbdResource> replica) {
		Service service = ServiceEdits.addService(cluster, Optional.empty());
		rename("Name", service, name);
		ServiceResource drbd = ServiceEdits.addDrbd(service, replica.get());
		ServiceResource last = ServiceEdits.addChild(Optional.of(drbd), "fs");
		Entered.write("Mount point", last, SettingProperty.of("mountpoint"), mountPoint);
		if (!mountPoint.startsWith("/")) {
			throw new RefusedEdit("Mount point: Enter a path that starts with a slash.");
		}
		Entered.write("File system", last, SettingProperty.of("fstype"), fileSystem);
		// Otherwise one open file keeps the service from stopping, and gets the node fenced.
		Parameters.set(last, "force-unmount", "yes");
		serve(cluster, last);
		return service;
	}

	/** Adds only the address and the server. */
	public Service addWithoutDisk(Cluster cluster) {
		Service service = ServiceEdits.addService(cluster, Optional.empty());
		rename("Name", service, name);
		serve(cluster, service);
		return service;
	}

	private void serve(Cluster cluster, Block parent) {
		Block last = parent;
		if (!address.isEmpty()) {
			last = start(last, "ip", "Address", address);
			ServiceEdits.watchLink(cluster, last);
		}
		if (!server.isEmpty()) {
			start(last, Stacks.catalog(cluster).resourceAgents().types().contains("systemd") ? "systemd" : "script",
					"Server", server);
		}
	}

	private DrbdResource addReplica(Cluster cluster) {
		Disk made = StorageEdits.addDisk(cluster, Optional.empty());
		rename("Disk", made, disk.replaceFirst("^/dev/", ""));
		Entered.write("Size", made, new DiskSizeProperty(), size);
		return DrbdEdits.addResource(StorageEdits.addPartition(made), name);
	}

	private static ServiceResource start(Block parent, String type, String label, String name) {
		ServiceResource made = MAKE.createServiceResource();
		made.setType(type);
		Entered.check(label, Insertions.put(parent, made), FeatureProperty.name(), name);
		made.setName(name);
		return made;
	}

	/** Nothing refers to the element yet, so no reference has to follow. */
	private static void rename(String label, Named element, String name) {
		element.setName(null);
		if (NextFree.names(element, element.eClass()).contains(name)) {
			throw new RefusedEdit(label + ": The design already has " + name + ". Enter another name.");
		}
		Entered.check(label, element, FeatureProperty.name(), name);
		element.setName(name);
	}
}
