package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.repository.VendorRepository;

/** The packages that a design needs, and their repositories. */
final class Packages {
	private static final String BASE = "base";
	private static final String HIGH_AVAILABILITY = "High Availability add-on";
	private static final String RESILIENT_STORAGE = "Resilient Storage add-on";
	private static final String EPEL = "EPEL";
	private static final String NOT_KNOWN = "not known";

	private final EffectiveCluster cluster;
	private final Distribution distribution;
	private final Map<String, RequiredPackage> needed = new LinkedHashMap<>();
	/** The agents of daemons whose service names packages, or whose programs are elsewhere. Ours could replace another build of the same daemon. */
	private final List<String> ownServers;

	private Packages(EffectiveCluster cluster, Distribution distribution) {
		this.cluster = cluster;
		this.distribution = distribution;
		ownServers = cluster.services().all().stream().flatMap(s -> cluster.services().agents(s).stream()
				.filter(agent -> !s.setup("packages").isEmpty() && !agent.values("unit").isEmpty()
						|| agent.parameter("bindir").filter(directory -> !directory.matches("(/usr)?/bin/?")).isPresent()))
				.map(AgentNeeds::agent).toList();
	}

	static List<RequiredPackage> of(EffectiveCluster cluster, Distribution distribution) {
		Packages packages = new Packages(cluster, distribution);
		packages.clusterSoftware();
		packages.system();
		packages.storage();
		packages.workload();
		packages.mountHelpers();
		packages.repositories();
		return List.copyOf(packages.needed.values());
	}

	private void clusterSoftware() {
		add("membership and quorum", HIGH_AVAILABILITY, "corosync", "corosync");
		add("resource management", HIGH_AVAILABILITY, "pacemaker resource-agents", "pacemaker pacemaker-cli-utils resource-agents");
		add("administration", HIGH_AVAILABILITY, "pcs", "pcs crmsh");
		cluster.fencing().devices().forEach(device -> fenceAgent(device.agent().value()));
		CibTree.view(cluster).fenceDevices().forEach(device -> device.value("type").ifPresent(this::fenceAgent));
		if (Sbd.isUsed(cluster)) {
			add("fencing by watchdog", HIGH_AVAILABILITY, "sbd", "sbd");
		}
		QuorumDevice.of(cluster).ifPresent(d -> add("the quorum device", HIGH_AVAILABILITY, "corosync-qdevice", "corosync-qdevice"));
	}

	/** An agent without a package is left out, because one unknown name fails the whole installation. */
	private void fenceAgent(String agent) {
		Optional<String> packaged = PackagedAgents.packageOf(distribution, "stonith:" + agent);
		packaged.ifPresent(name -> add("fence devices", HIGH_AVAILABILITY, name, name));
		// What the agents run, but do not depend on.
		boolean ipmi = PackagedAgents.packageOf(Distribution.EL9, "stonith:" + agent)
				.filter("fence-agents-ipmilan"::equals).isPresent();
		String tool = ipmi ? "ipmitool" : agent.matches("fence_(?:apc|wti)") ? "telnet" : "";
		if (agent.equals("fence_kdump")) {
			add("crash dumps", BASE, "kexec-tools", "kdump-tools");
		}
		if (agent.equals("fence_watchdog")) {
			add("fence devices", HIGH_AVAILABILITY, "sbd", "sbd");
		}
		add("fence devices", BASE, tool, agent.endsWith("snmp") ? "snmp" : tool);
	}

	/** The agent's own package, and the programs that it checks for but that its package does not depend on. */
	private void resourceAgent(String agent) {
		String why = "the agent " + agent;
		PackagedAgents.packageOf(distribution, agent).ifPresent(name -> add(why, HIGH_AVAILABILITY, name, name));
		if (!ownServers.contains(agent)) {
			distribution.packagesFor(agent).forEach(name -> add(why, BASE, name, name));
		}
	}

	private void system() {
		if (cluster.serves(ManagedPart.PACKAGES, ManagedPart.CLOCK)) {
			add("time synchronization", BASE, "chrony", "chrony");
		}
		add("unpacking the bundle", BASE, "tar", "");
		if (cluster.replication().design().isPresent() || !cluster.guests().all().isEmpty()
				|| !SelinuxLabels.of(cluster).directories().isEmpty() || !SelinuxLabels.of(cluster).ports().isEmpty()) {
			add("SELinux settings", BASE, "policycoreutils-python-utils", "");
		}
		add("copying between nodes", BASE, "openssh-clients rsync", "openssh-client openssh-server rsync");
		MailAlerts.of(cluster).ifPresent(a -> add("alerts by email", BASE, "postfix", "postfix"));
		if (cluster.firewall().managed().value() && cluster.serves(ManagedPart.PACKAGES, ManagedPart.FIREWALL)) {
			add("the firewall", BASE, "firewalld", "nftables");
		}
		cluster.nodes().stream().filter(n -> cluster.serves(ManagedPart.PACKAGES, ManagedPart.NETWORK)).flatMap(n -> cluster.interfaces().of(n).stream()).forEach(device -> {
			distribution.network().packages(device).forEach(name -> add("the network", BASE, name, name));
			device.network().filter(n -> !cluster.networks().dns(n).isEmpty()).ifPresent(n -> distribution.network()
					.nameServerPackages().forEach(name -> add("name servers", BASE, name, name)));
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
		if (!cluster.iscsi().all().isEmpty()) {
			add("iSCSI disks", BASE, "iscsi-initiator-utils", "open-iscsi");
		}
		if (!cluster.reservations().registrations().isEmpty()) {
			add("reading reservations", BASE, "sg3_utils", "sg3-utils");
		}
		cluster.replication().design().ifPresent(d -> drbd(Settings.text(d, "version").map(v -> v.value().equals("9")).orElse(distribution.drbd() == DrbdDialect.V9)));
		if (!cluster.volumes().groups().isEmpty() || !cluster.volumes().undeclared().isEmpty()
				|| Locking.runs(cluster, "ocf:heartbeat:LVM-activate")) {
			add("volume groups", BASE, "lvm2", "lvm2");
		}
		if (Locking.isNeeded(cluster)) {
			add("cluster-wide locks", RESILIENT_STORAGE, "dlm", "dlm-controld");
		}
		if (Locking.usesSctp(cluster)) {
			add("SCTP for the lock manager", BASE, "kernel-modules-extra", "");
		}
		if (Locking.runsVolumeLocks(cluster)) {
			add("shared volume groups", RESILIENT_STORAGE, "lvm2-lockd", "lvm2-lockd");
		}
		if (cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent()) || ServiceFileSystem.all(cluster).stream().anyMatch(ServiceFileSystem::isGfs2)
				|| mounts("gfs2")) {
			add("GFS2", RESILIENT_STORAGE, "gfs2-utils", "gfs2-utils");
		}
		if (Stream.concat(cluster.volumes().all().stream().flatMap(v -> v.fileSystem().stream()), ServiceFileSystem.all(cluster).stream().map(ServiceFileSystem::type))
				.anyMatch(t -> t.value().equals("xfs")) || mounts("xfs")) {
			add("XFS", BASE, "xfsprogs", "xfsprogs");
		}
	}

	/** The programs that mount(8) runs for a type. EL has those of GlusterFS and Ceph in other repositories, if at all. */
	private void mountHelpers() {
		if (mounts("nfs") || mounts("nfs4")) {
			add("NFS mounts", BASE, "nfs-utils", "nfs-common");
		}
		if (mounts("cifs") || mounts("smb3")) {
			add("SMB mounts", BASE, "cifs-utils", "cifs-utils");
		}
		if (mounts("glusterfs")) {
			add("GlusterFS mounts", BASE, "", "glusterfs-client");
		}
		if (mounts("ceph")) {
			add("CephFS mounts", BASE, "", "ceph-common");
		}
	}

	private boolean mounts(String type) {
		return CibTree.graph(cluster).resources().stream()
				.anyMatch(resource -> resource.parameter("fstype").filter(type::equals).isPresent());
	}

	private void drbd(boolean version9) {
		add("DRBD", "ELRepo", version9 ? "kmod-drbd9x drbd9x-utils" : "kmod-drbd84 drbd84-utils", "drbd-utils");
		if (distribution.has(Trait.EXTRA_DRBD_POLICY) && !cluster.replication().resources().isEmpty()) {
			add("SELinux's rules for DRBD", "CRB", "selinux-policy-targeted-extra", "");
		}
		if (version9 && distribution.family() == PackageFamily.DEBIAN) {
			add("building the DRBD 9 module", BASE, "", "linux-headers-amd64");
			needed.put("drbd-dkms", new RequiredPackage("drbd-dkms", "LINBIT", "DRBD 9; " + distribution.vendor().label() + "'s kernel has 8.4"));
		}
	}

	private void workload() {
		for (EffectiveGuest guest : cluster.guests().all()) {
			add("guests", BASE, "qemu-kvm libvirt virt-install", "qemu-system-x86 libvirt-daemon-system virtinst");
			guest.images().forEach(i -> add("disk images", BASE, "qemu-img", "qemu-utils"));
			Settings.text(guest.design(), "firmware").filter(f -> f.value().equals("uefi")).ifPresent(f -> add("UEFI guests", BASE, "edk2-ovmf", "ovmf"));
			GuestStates.emulatedTpm(guest).ifPresent(t -> add("guests with a TPM", BASE, "swtpm swtpm-tools", "swtpm swtpm-tools"));
		}
		if (CibTree.view(cluster).resources().stream().anyMatch(r -> r.value("type").filter("ethmonitor"::equals).isPresent())) {
			add("watching links", BASE, "iputils bc", "iputils-arping bc");
		}
		if (CibTree.view(cluster).resources().stream().anyMatch(r -> CibView.agent(r).equals("ocf:pacemaker:ping"))) {
			add("pinging", BASE, "iputils", "iputils-ping");
		}
		cluster.servicePrograms().all().forEach(u -> u.program().packages().forEach(p -> add(u.program().script().equals("rpcbind") ? "NFS mounts" : "the service " + u.program().script(), BASE, p, p)));
		for (ConfigElement resource : CibTree.view(cluster).resources()) {
			resourceAgent(CibView.agent(resource));
			resource.child("podman").ifPresent(container -> add("container bundles", BASE, "podman", "podman"));
		}
		cluster.services().all().forEach(s -> s.setup("packages").stream().map(Effective::value).filter(ValueType.PACKAGE::accepts)
				.forEach(p -> add("the service " + s.name().value(), NOT_KNOWN, p, p)));
	}

	/** Last, because a vendor may also supply a package that the distribution has. */
	private void repositories() {
		for (VendorRepository repository : VendorRepository.all(cluster)) {
			for (String name : repository.packages()) {
				String why = needed.containsKey(name) ? needed.get(name).why() : "listed in the design";
				needed.put(name, new RequiredPackage(name, repository.name(), why));
			}
		}
	}

	/** {@code repository} is that of EL; Debian has everything in main. */
	private void add(String why, String repository, String el, String debian) {
		Stream.of(distribution.choose(el, debian).split(" ")).filter(n -> !n.isEmpty())
				.flatMap(n -> PackageNames.on(distribution, n).stream())
				.forEach(n -> needed.putIfAbsent(n, new RequiredPackage(n, source(n, repository), why)));
	}

	private String source(String name, String repository) {
		if (name.equals("openldap-servers") && distribution.family() == PackageFamily.EL) {
			return EPEL;
		}
		if (repository.equals(NOT_KNOWN)) {
			return NOT_KNOWN;
		}
		return distribution.choose(repository, distribution.vendor() == Vendor.UBUNTU ? "main or universe" : "main");
	}
}
