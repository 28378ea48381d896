package org.clusterwright.model.stack.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.ServicePrograms;

/** The RPM packages that a design needs on its nodes, and where EL6 has them: the tutorial's lists, and what it leaves out. */
public final class Packages {
	/** What EL6 comes without. */
	public static final String ELREPO = "ELRepo, or built from source";
	private static final String BASE = "base";
	private static final String HIGH_AVAILABILITY = "High Availability add-on";
	private static final String RESILIENT_STORAGE = "Resilient Storage add-on";

	private Packages() {
	}

	/** In the order in which the tutorial installs them. */
	static List<RequiredPackage> of(EffectiveCluster cluster) {
		List<RequiredPackage> needed = new ArrayList<>();
		needed.add(new RequiredPackage("cman", HIGH_AVAILABILITY, "membership and quorum"));
		needed.add(new RequiredPackage("corosync", HIGH_AVAILABILITY, "totem"));
		needed.add(new RequiredPackage("fence-agents", HIGH_AVAILABILITY, "fence devices"));
		needed.add(new RequiredPackage("ricci", HIGH_AVAILABILITY, "distributing cluster.conf"));
		needed.add(new RequiredPackage("modcluster", HIGH_AVAILABILITY, "distributing cluster.conf"));
		if (!cluster.services().isEmpty()) {
			needed.add(new RequiredPackage("rgmanager", HIGH_AVAILABILITY, "services"));
		}
		needed.add(new RequiredPackage("ntp", BASE, "time synchronization"));
		needed.add(new RequiredPackage("openssh-clients", BASE, "copying files between nodes, live migration"));
		needed.add(new RequiredPackage("rsync", BASE, "copying files between nodes"));
		if (cluster.nodes().stream().anyMatch(n -> cluster.interfaces().of(n).stream().anyMatch(i -> i.kind() == EffectiveInterface.Kind.BRIDGE))) {
			needed.add(new RequiredPackage("bridge-utils", BASE, "bridges"));
		}
		if (cluster.nodes().stream().anyMatch(n -> !cluster.partitions().of(n).arrays().isEmpty())) {
			needed.add(new RequiredPackage("mdadm", BASE, "software RAID"));
		}
		if (cluster.replication().design().isPresent()) {
			needed.add(new RequiredPackage("drbd83-utils", ELREPO, "DRBD"));
			needed.add(new RequiredPackage("kmod-drbd83", ELREPO, "DRBD"));
		}
		if (cluster.lvmConfiguration().clustered()) {
			needed.add(new RequiredPackage("lvm2-cluster", RESILIENT_STORAGE, "clustered volume groups (clvmd)"));
		}
		if (cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent()) || ServiceFileSystem.all(cluster).stream().anyMatch(ServiceFileSystem::isGfs2)) {
			needed.add(new RequiredPackage("gfs2-utils", RESILIENT_STORAGE, "GFS2"));
		}
		if (Stream.concat(cluster.volumes().all().stream().flatMap(v -> v.fileSystem().stream()), ServiceFileSystem.all(cluster).stream().map(ServiceFileSystem::type))
				.anyMatch(t -> t.value().equals("xfs"))) {
			needed.add(new RequiredPackage("xfsprogs", "Scalable File System add-on", "XFS"));
		}
		if (!cluster.guests().all().isEmpty()) {
			needed.add(new RequiredPackage("qemu-kvm", BASE, "guests"));
			needed.add(new RequiredPackage("libvirt", BASE, "guests"));
			needed.add(new RequiredPackage("python-virtinst", BASE, "guests"));
		}
		if (cluster.bootServices().needsMultipath()) {
			needed.add(new RequiredPackage("device-mapper-multipath", BASE, "multipath access to a shared disk"));
		}
		for (ServicePrograms.Used used : cluster.servicePrograms().all()) {
			used.program().packages().stream().filter(p -> needed.stream().noneMatch(n -> n.name().equals(p)))
					.forEach(p -> needed.add(new RequiredPackage(p, BASE, "the service " + used.program().script())));
		}
		return List.copyOf(needed);
	}
}
