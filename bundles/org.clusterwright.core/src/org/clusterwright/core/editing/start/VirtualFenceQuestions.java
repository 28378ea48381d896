package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Size;

/** Fencing of virtual machines: through their hypervisor, by SBD, or by both. */
final class VirtualFenceQuestions {
	/** The agents by the answers that choose them. */
	static final Map<String, String> AGENTS = Map.of("libvirt", "fence_virsh", "vmware", "fence_vmware_rest",
			"proxmox", "fence_pve", "sbd", "fence_sbd");

	private static final String FENCING = "fencing";
	private static final String USER = "fence-user";
	private static final String SBD = "sbd";
	private static final String NONE = "none";
	private static final int HYPERVISOR_DISTANCE = 100;
	/** The lowest ID that Proxmox gives a virtual machine. */
	private static final int FIRST_VMID = 100;

	private final Interview ask;
	private final Cluster cluster;
	private final NetworkQuestions networks;
	private final List<Node> nodes;

	VirtualFenceQuestions(Interview ask, Cluster cluster, NetworkQuestions networks) {
		this.ask = ask;
		this.cluster = cluster;
		this.networks = networks;
		this.nodes = Statements.all(cluster, Node.class);
	}

	/** Asks for a node's hypervisor, and returns it. The proposal follows the previous node's; empty is unknown. */
	static String place(Interview ask, Node node, String previous) {
		String id = hypervisorQuestion(node);
		String name = ask.text(id, previous.isEmpty() ? "" : AddressOwners.address(previous)
				.map(address -> address.plus(1).toString())
				.orElseGet(() -> NextFree.hostName(previous, Set.of(previous))));
		ask.set(node, Hypervisors.KEY, name, id);
		return name;
	}

	private static String hypervisorQuestion(Node node) {
		return "node." + node.getNodeId() + ".hypervisor";
	}

	/** Asks for a virtual disk that all nodes have. The proposal is the name that udev gives a virtio disk's serial. */
	static void sharedDisk(Interview ask, Disk disk, String id, String serial) {
		// VMware has no virtio, and chooses the WWID itself.
		String usual = ask.peek(FENCING).equals("vmware") ? "scsi-WWID-of-" : "virtio-";
		disk.setName(ask.required(id, "/dev/disk/by-id/" + usual + serial).replaceFirst("^/dev/(?=.)", ""));
		Parameters.set(disk, "shared", "yes");
	}

	/** @param mayReserve whether the nodes reach the LUNs themselves, and not through their hypervisor */
	void build(boolean mayReserve) {
		List<String> ways = new ArrayList<>(List.of("libvirt", "vmware", "proxmox", SBD));
		ways.removeIf(way -> Stacks.of(cluster).lacksFenceAgent(AGENTS.get(way)));
		if (mayReserve) {
			ways.add(FenceQuestions.RESERVATIONS);
		}
		if (nodes.size() == 1) {
			ways.addFirst(NONE);
		}
		String way = ask.choice(FENCING, ways.getFirst(), ways);
		switch (way) {
			case NONE -> {
				// One node has nobody to fence.
			}
			case SBD -> sbd(FENCING);
			case FenceQuestions.RESERVATIONS -> FenceQuestions.reserve(ask, cluster, FENCING);
			default -> {
				byHypervisor(way);
				if (nodes.size() > 1) {
					fallBack();
				}
			}
		}
	}

	private void byHypervisor(String way) {
		Consumer<FenceDevice> login = login(way);
		Map<String, FenceDevice> devices = new LinkedHashMap<>();
		Map<Node, FenceDevice> asked = new LinkedHashMap<>();
		for (Node node : nodes) {
			Optional<String> own = Settings.text(node, Hypervisors.KEY).map(Effective::value);
			if (own.isEmpty() && way.equals("libvirt")) {
				ask.reject(hypervisorQuestion(node), "Enter the hypervisor; fencing through libvirt logs in to it");
			}
			String target = way.equals("vmware") ? ask.required("vcenter", "vcenter")
					: own.orElseGet(() -> way.equals("proxmox") ? ask.required("proxmox-host", "pve") : "hv");
			if (!devices.containsKey(target)) {
				devices.put(target, device(way, target, devices.size() + 1));
				login.accept(devices.get(target));
			}
			asked.put(node, devices.get(target));
		}
		if (way.equals("vmware")) {
			String under = ask.text("vcenter-on", "");
			ask.set(cluster, Hypervisors.HOSTED,
					under.isEmpty() ? "" : devices.keySet().iterator().next() + "@" + under,
					"vcenter-on");
		}
		asked.forEach((node, device) -> machine(way, node, device));
	}

	private void machine(String way, Node node, FenceDevice device) {
		ask.row(node.getName());
		boolean numbered = way.equals("proxmox");
		String id = "node." + node.getNodeId() + (numbered ? ".vmid" : ".vm");
		long usual = FIRST_VMID + node.getNodeId();
		String plug = numbered ? String.valueOf(ask.value(id, String.valueOf(usual), Counts::parse, usual))
				: ask.required(id, node.getName());
		Parameters.set(call(node, way, device, id), "plug", plug);
	}

	/** Asks once, and returns what gives a device the account. */
	private Consumer<FenceDevice> login(String way) {
		String user = ask.required(USER, switch (way) {
			case "libvirt" -> "root";
			case "proxmox" -> "fence@pve";
			default -> "fence@vsphere.local";
		});
		boolean ssh = way.equals("libvirt");
		boolean key = ssh && ask.choice("fence-login", "password", List.of("password", "key")).equals("key");
		String file = key ? ask.required("fence-key", "/root/.ssh/fence") : "";
		boolean verifies = !ssh && ask.flag("fence-verify", true);
		return device -> {
			ask.set(device, "username", user, USER);
			if (key) {
				ask.set(device, "identity_file", file, "fence-key");
			} else {
				Parameters.set(device, "password", Parameters.secret(way));
			}
			if (!ssh) {
				Parameters.set(device, verifies ? "ssl_secure" : "ssl_insecure", "yes");
			} else if (!user.equals("root")) {
				// Without it, virsh would show the account's own guests instead of the host's.
				Parameters.set(device, "use_sudo", "yes");
			}
			if (way.equals("proxmox")) {
				Parameters.set(device, "pve_node_auto", "yes");
			}
		};
	}

	private FenceDevice device(String way, String target, int number) {
		String id = "hv." + number + ".address";
		String name = target;
		if (AddressOwners.address(target).isEmpty()) {
			ask.row(target);
			Host host = ask.put(cluster, named(MAKE.createHost(), target), id);
			host.setAddress(networks.address(id, networks.lan(), HYPERVISOR_DISTANCE));
			// A certificate is checked against the name that the agent connects to.
			Optional<String> full = Settings.text(cluster, "domain").filter(_ -> !target.contains("."))
					.map(domain -> target + "." + domain.value());
			full.ifPresent(host.getAliases()::add);
			name = full.orElse(target);
		}
		String suffix = way.equals("vmware") ? "" : "-" + target.replaceAll("[^\\w.-]", "_");
		FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), way + suffix), FENCING);
		device.setAgent(AGENTS.get(way));
		ask.set(device, "ip", name, id);
		return device;
	}

	private void fallBack() {
		String id = "hypervisor-only";
		String answer = ask.choice(id, "warn", List.of("warn", SBD, "accept"));
		if (answer.equals(SBD)) {
			sbd(id);
		} else if (answer.equals("accept")) {
			Parameters.set(Parameters.section(cluster, Silences.SECTION), Code.FENCED_BY_HYPERVISOR_ALONE.id(),
					"There is no disk for SBD. If a hypervisor fails, confirm the fencing of its node by hand.");
		}
	}

	private void sbd(String id) {
		Disk disk = ask.put(cluster, MAKE.createDisk(), "sbd-disk");
		sharedDisk(ask, disk, "sbd-disk", SBD);
		disk.setSize(Size.parse("10MiB"));
		FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), SBD), id);
		device.setAgent(AGENTS.get(SBD));
		ask.set(device, "devices", "/dev/" + disk.getName(), "sbd-disk");
		nodes.forEach(node -> call(node, SBD, device, id));
	}

	private FenceCall call(Node node, String method, FenceDevice device, String id) {
		FenceCall call = ask.put(ask.put(node, named(MAKE.createFenceMethod(), method), id),
				MAKE.createFenceCall(), id);
		call.setDevice(device);
		return call;
	}
}
