package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.Settings;

/** The packages that a design needs, and their repositories. */
final class Packages {
	private static final String BASE = "base";
	private static final String HIGH_AVAILABILITY = "High Availability add-on";
	private static final String RESILIENT_STORAGE = "Resilient Storage add-on";
	/** EL9 has a package for each fence agent, named after it except for these. */
	private static final Map<String, String> FENCE_PACKAGES = Map.of("idrac|ilo[345]|imm|ipmilanplus", "fence-agents-ipmilan", "ilo", "fence-agents-ilo2",
			"ilo[345]-ssh", "fence-agents-ilo-ssh", "tripplite-snmp", "fence-agents-apc-snmp", "xvm|virt", "fence-virt", "watchdog", "sbd");
	/** Where Debian 13 differs from that. fence_legacy comes with Pacemaker. */
	private static final Map<String, String> DEBIAN_FENCE_PACKAGES = Map.of("fence-agents-epsr2", "fence-agents-eps", "fence-agents-evacuate", "fence-agents-compute",
			"fence-agents-lindypdu", "fence-agents-lindy-pdu", "fence-agents-zvmip", "fence-agents-zvm", "fence-agents-legacy", "");

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final Map<String, RequiredPackage> needed = new LinkedHashMap<>();

	private Packages(EffectiveCluster cluster, Distribution distribution) {
		this.cluster = cluster;
		this.distribution = distribution;
	}

	static List<RequiredPackage> of(EffectiveCluster cluster, Distribution distribution) {
		Packages packages = new Packages(cluster, distribution);
		packages.clusterSoftware();
		packages.system();
		packages.storage();
		packages.workload();
		return List.copyOf(packages.needed.values());
	}

	private void clusterSoftware() {
		add("membership and quorum", HIGH_AVAILABILITY, "corosync", "corosync");
		add("resource management", HIGH_AVAILABILITY, "pacemaker resource-agents", "pacemaker pacemaker-cli-utils resource-agents");
		add("administration", HIGH_AVAILABILITY, "pcs", "pcs crmsh");
		for (EffectiveFenceDevice device : cluster.fencing().devices()) {
			String agent = device.agent().value().replaceFirst("^fence_", "").replaceAll("[^A-Za-z0-9]", "-");
			String el9 = FENCE_PACKAGES.keySet().stream().filter(agent::matches).findFirst().map(FENCE_PACKAGES::get).orElse("fence-agents-" + agent);
			add("fence devices", HIGH_AVAILABILITY, el9, onDebian(el9));
			// What the agents run, but do not depend on.
			String tool = el9.endsWith("ipmilan") ? "ipmitool" : agent.matches("apc|wti") ? "telnet" : "";
			if (agent.equals("kdump")) {
				add("crash dumps", BASE, "kexec-tools", "kdump-tools");
			}
			add("fence devices", BASE, tool, agent.endsWith("snmp") ? "snmp" : tool);
		}
		if (Sbd.isUsed(cluster)) {
			add("fencing by watchdog", HIGH_AVAILABILITY, "sbd", "sbd");
		}
		QuorumDevice.of(cluster).ifPresent(d -> add("the quorum device", HIGH_AVAILABILITY, "corosync-qdevice", "corosync-qdevice"));
	}

	/** Debian 12 has all agents in one package. Debian 13 splits them much like EL9, and its fence-agents would pull in hundreds of packages for the cloud agents. */
	private String onDebian(String el9) {
		if (!el9.startsWith("fence-agents-")) {
			return el9;
		}
		return distribution == Distribution.DEBIAN12 ? "fence-agents" : DEBIAN_FENCE_PACKAGES.getOrDefault(el9, el9);
	}

	private void system() {
		add("time synchronization", BASE, "chrony", "chrony");
		add("unpacking the bundle", BASE, "tar", "");
		if (cluster.replication().design().isPresent() || !cluster.guests().all().isEmpty()) {
			add("SELinux settings", BASE, "policycoreutils-python-utils", "");
		}
		add("copying between nodes", BASE, "openssh-clients rsync", "openssh-client openssh-server rsync");
		MailAlerts.of(cluster).ifPresent(a -> add("alerts by email", BASE, "postfix", "postfix"));
		if (cluster.firewall().managed().value()) {
			add("the firewall", BASE, "firewalld", "nftables");
		}
		cluster.nodes().stream().flatMap(n -> cluster.interfaces().of(n).stream()).forEach(device -> {
			add("the network", BASE, "NetworkManager", switch (device.kind()) {
				case NIC -> Settings.find(device.design(), "ethtool").isPresent() ? "ifupdown ethtool" : "ifupdown";
				case BOND -> "ifenslave";
				case VLAN -> "vlan";
				case BRIDGE -> "bridge-utils";
			});
			device.network().filter(n -> !cluster.networks().dns(n).isEmpty()).ifPresent(n -> add("name servers", BASE, "", "resolvconf"));
		});
	}

	private void storage() {
		if (cluster.nodes().stream().anyMatch(n -> !cluster.partitions().of(n).disks().isEmpty())) {
			add("partitioning", BASE, "parted", "parted fdisk");
		}
		if (cluster.nodes().stream().anyMatch(n -> !cluster.partitions().of(n).arrays().isEmpty())) {
			add("software RAID", BASE, "mdadm", "mdadm");
		}
		if (cluster.bootServices().needsMultipath()) {
			add("multipath disks", BASE, "device-mapper-multipath", "multipath-tools");
		}
		cluster.replication().design().ifPresent(d -> drbd(Settings.text(d, "version").map(v -> v.value().equals("9")).orElse(distribution == Distribution.EL9)));
		if (!cluster.volumes().groups().isEmpty() || !cluster.volumes().undeclared().isEmpty()) {
			add("volume groups", BASE, "lvm2", "lvm2");
		}
		if (Locking.isNeeded(cluster)) {
			add("cluster-wide locks", RESILIENT_STORAGE, "dlm", "dlm-controld");
		}
		if (Locking.usesSctp(cluster)) {
			add("SCTP for the lock manager", BASE, "kernel-modules-extra", "");
		}
		if (Locking.locksVolumes(cluster)) {
			add("shared volume groups", RESILIENT_STORAGE, "lvm2-lockd", "lvm2-lockd");
		}
		if (cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent()) || ServiceFileSystem.all(cluster).stream().anyMatch(ServiceFileSystem::isGfs2)) {
			add("GFS2", RESILIENT_STORAGE, "gfs2-utils", "gfs2-utils");
		}
		if (Stream.concat(cluster.volumes().all().stream().flatMap(v -> v.fileSystem().stream()), ServiceFileSystem.all(cluster).stream().map(ServiceFileSystem::type))
				.anyMatch(t -> t.value().equals("xfs"))) {
			add("XFS", BASE, "xfsprogs", "xfsprogs");
		}
	}

	private void drbd(boolean version9) {
		add("DRBD", "ELRepo", version9 ? "kmod-drbd9x drbd9x-utils" : "kmod-drbd84 drbd84-utils", "drbd-utils");
		if (version9 && distribution != Distribution.EL9) {
			add("building the DRBD 9 module", BASE, "", "linux-headers-amd64");
			needed.put("drbd-dkms", new RequiredPackage("drbd-dkms", "LINBIT", "DRBD 9; Debian's kernel has 8.4"));
		}
	}

	private void workload() {
		for (EffectiveGuest guest : cluster.guests().all()) {
			add("guests", BASE, "qemu-kvm libvirt virt-install", "qemu-system-x86 libvirt-daemon-system virtinst");
			guest.images().forEach(i -> add("disk images", BASE, "qemu-img", "qemu-utils"));
			Settings.text(guest.design(), "firmware").filter(f -> f.value().equals("uefi")).ifPresent(f -> add("UEFI guests", BASE, "edk2-ovmf", "ovmf"));
		}
		if (CibTree.view(cluster).resources().stream().anyMatch(r -> r.value("type").filter("ethmonitor"::equals).isPresent())) {
			add("watching links", BASE, "iputils bc", "iputils-arping bc");
		}
		if (CibTree.view(cluster).resources().stream().anyMatch(r -> CibView.agent(r).equals("ocf:pacemaker:ping"))) {
			add("pinging", BASE, "iputils", "iputils-ping");
		}
		cluster.servicePrograms().all().forEach(u -> u.program().packages().forEach(p -> add(u.program().script().equals("rpcbind") ? "NFS mounts" : "the service " + u.program().script(), BASE, p, p)));
		cluster.services().all().forEach(s -> Settings.list(s.design(), "packages").stream().map(Effective::value).filter(ValueType.PACKAGE::accepts)
				.forEach(p -> add("the service " + s.name().value(), BASE, p, p)));
	}

	/** {@code repository} is that of EL9; Debian has everything in main. */
	private void add(String why, String repository, String el9, String debian) {
		Stream.of(distribution.choose(el9, debian).split(" ")).filter(n -> !n.isEmpty())
				.forEach(n -> needed.putIfAbsent(n, new RequiredPackage(n, distribution.choose(repository, "main"), why)));
	}
}
