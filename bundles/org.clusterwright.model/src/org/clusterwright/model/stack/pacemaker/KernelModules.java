package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RequiredPackage;

/** The kernel modules that a design needs, and that a minimal installation of its distribution may lack. */
public final class KernelModules {
	/** The section of the runbook that installs them. */
	public static final String SECTION = "Kernel modules";
	/** Installs the {@link #optional} modules for the running kernel and for every later one. */
	public static final String INSTALL_OPTIONAL = "apt install \"linux-modules-extra-$(uname -r)\" && "
			+ "apt install linux-image-generic";
	private static final Map<String, List<String>> OF_PACKAGES = Map.of("mdadm", List.of("md_mod"), "lvm2",
			List.of("dm_mod"), "firewalld", List.of("nf_tables", "nf_conntrack"), "nftables",
			List.of("nf_tables", "nf_conntrack"));

	private KernelModules() {
	}

	public static List<String> optional(EffectiveCluster cluster) {
		return Distribution.of(cluster.stack().name()).has(Trait.SPLIT_KERNEL_MODULES) ? needed(cluster) : List.of();
	}

	/** Whose key signs DRBD's module, unless it comes with the kernel. Secure Boot must know that key. */
	public static Optional<String> drbdSigner(EffectiveCluster cluster) {
		return cluster.packages().stream().map(RequiredPackage::name)
				.filter(name -> name.startsWith("kmod-drbd") || name.equals("drbd-dkms")).findFirst()
				.map(name -> name.equals("drbd-dkms") ? "DKMS" : "ELRepo");
	}

	/** Those of the design's storage, whether or not the distribution always has them. */
	public static List<String> needed(EffectiveCluster cluster) {
		List<String> modules = new ArrayList<>();
		cluster.replication().design().ifPresent(_ -> modules.add("drbd"));
		if (Locking.isNeeded(cluster)) {
			modules.add("dlm");
		}
		if (cluster.packages().stream().anyMatch(required -> required.name().equals("gfs2-utils"))) {
			modules.add("gfs2");
		}
		if (cluster.packages().stream().anyMatch(required -> required.name().startsWith("targetcli"))) {
			modules.add("iscsi_target_mod");
		}
		return modules;
	}

	/** All that a node loads for the design, also those that every kernel has and loads by itself. */
	public static List<String> used(EffectiveCluster cluster, EffectiveNode node) {
		List<String> modules = new ArrayList<>(needed(cluster));
		if (cluster.replication().resources().stream().noneMatch(resource -> resource.isOn(node))) {
			modules.remove("drbd");
		}
		if (Locking.usesSctp(cluster)) {
			modules.add("sctp");
		}
		if (cluster.bootServices().needsMultipath()) {
			modules.add("dm_multipath");
		}
		if (!cluster.iscsi().all().isEmpty()) {
			modules.add("iscsi_tcp");
		}
		cluster.interfaces().of(node).forEach(device -> modules.add(switch (device.kind()) {
			case BOND -> "bonding";
			case VLAN -> "8021q";
			case BRIDGE -> "bridge";
			default -> "";
		}));
		cluster.packages().forEach(required -> modules.addAll(OF_PACKAGES.getOrDefault(required.name(), List.of())));
		CibTree.view(cluster).resources().stream().filter(resource -> resource.tag().equals("primitive"))
				.forEach(resource -> modules.addAll(switch (CibView.agent(resource)) {
					case "ocf:heartbeat:Filesystem" -> CibView.parameter(resource, "fstype").stream().toList();
					case "ocf:heartbeat:nfsserver", "ocf:heartbeat:exportfs" -> List.of("nfsd");
					case "ocf:heartbeat:iscsi" -> List.of("iscsi_tcp");
					case "ocf:heartbeat:VirtualDomain" -> List.of("tun");
					default -> List.of();
				}));
		return modules.stream().filter(name -> name.matches("\\w+")).distinct().toList();
	}

	/** A command that fails, and names the module, if the running kernel lacks one. It loads none. */
	public static String check(List<String> modules) {
		return "modinfo --field name " + String.join(" ", modules);
	}
}
